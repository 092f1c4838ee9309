"""Reads an experiment's console blocks, and matches output against them."""

import re
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

PROMPT = r"(?:\$|postgres=\*?#|127\.0\.0\.1:\d+>) "
COMMAND = re.compile(f"({PROMPT})(.*)")
BLOCK = re.compile(r"^```console (\S+) ?(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SCRIPT = re.compile(r'^script = "(.+)"$', re.MULTILINE)
VARYING = re.compile("«.+?»")
# The shell's job notices, and the timings that redis-cli adds to slow commands.
NOISE = re.compile(r"\[\d+\][-+ ].*|\(\d+\.\d+s\)")


class Mode(Enum):
    """How to run a command. The value is the word after the terminal's name."""

    ONCE = ""
    RETRY = "retry"
    BLOCKS = "blocks"


@dataclass
class Step:
    """A command and its output. Without a command, a blocked one finishes."""

    line: int
    terminal: str
    prompt: str = ""
    command: str = ""
    output: str = ""
    mode: Mode = Mode.ONCE


class Page:
    """An experiment's cluster script and steps."""

    def __init__(self, path: Path):
        text = path.read_text(encoding="utf-8")
        self.name = path.name
        self.script = path.with_name(SCRIPT.search(text)[1])
        self.steps = parse_steps(text)


def parse_steps(text):
    """Returns the steps of all console blocks, in page order."""
    blocks = list(BLOCK.finditer(text))
    fences = re.findall(r"(?:```|~~~) *console", text)
    if not blocks or len(blocks) != len(fences):
        raise ValueError("a console block is missing or malformed; see docs/experiments.md")
    return [step for block in blocks for step in parse_block(block)]


def parse_block(block):
    """Returns the steps in a match of BLOCK."""
    terminal, mode, body = block.groups()
    first_line = block.string.count("\n", 0, block.start(3)) + 1

    steps = []
    for number, line in enumerate(body.splitlines(), first_line):
        if command := COMMAND.fullmatch(line):
            steps.append(Step(number, terminal, prompt=command[1], command=command[2]))
        elif steps:
            steps[-1].output += line + "\n"
        else:
            steps.append(Step(number, terminal, output=line + "\n"))

    steps[-1].mode = Mode(mode)
    return steps


def normalize(output):
    """Removes noise, trailing spaces, and blank lines at either end."""
    lines = (line.rstrip() for line in output.splitlines())
    return "\n".join(line for line in lines if not NOISE.fullmatch(line)).strip("\n")


def matches(expected, actual):
    """Returns whether `actual` is what a page shows, apart from the parts that vary."""
    fixed_parts = VARYING.split(normalize(expected))
    pattern = ".+".join(map(re.escape, fixed_parts))
    return re.fullmatch(pattern, normalize(actual)) is not None
