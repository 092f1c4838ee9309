"""Runs the experiments' pages on real servers. Usage: run.py [PAGE.md ...]"""

import signal
import sys
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from page import Mode, Page, matches
from sandbox import Failure, Sandbox, interrupted, wait_until

CONTENT = Path(__file__).resolve().parents[2] / "content/experiments"
# How long a command must stay silent to count as blocked. A slow machine can't fail this.
SILENCE_SECONDS = 1


def run_step(step, terminal):
    """Raises a Failure unless the terminal behaves as the step says."""
    if terminal.prompt != step.prompt:
        raise Failure(f"expected the prompt {step.prompt!r}, but got {terminal.prompt!r}")

    if step.mode is Mode.BLOCKS:
        terminal.enter(step.command)
        if terminal.prints_within(SILENCE_SECONDS):
            raise Failure(f"expected it to wait, but got:\n{terminal.read_output()}")
        return

    output = ""

    def attempt():
        nonlocal output
        if step.command:
            terminal.enter(step.command)
        output = terminal.read_output()
        return matches(step.output, output)

    has_matched = wait_until(attempt) if step.mode is Mode.RETRY else attempt()
    if not has_matched:
        raise Failure(f"expected:\n{step.output}but got:\n{output}")


def run_page(page):
    """Runs a page up to its first failure, and returns its problems."""
    problems = []
    with Sandbox(page.script) as sandbox:
        for step in page.steps:
            try:
                run_step(step, sandbox.terminal(step.terminal))
            except (Failure, OSError) as error:
                problems.append(f"{page.name}:{step.line}: {step.command}\n{error}")
                sandbox.stop_cluster()
                break
        return problems + [f"left behind: {leftover}" for leftover in sandbox.leftovers()]


def run_in_turn(pages):
    """Runs pages that share their ports, and returns whether all of them passed."""
    have_passed = True
    for page in pages:
        if interrupted.is_set():
            return False

        problems = run_page(page)
        result = "FAILED" if problems else "passed"
        print("\n".join([f"{result} {page.name}", *problems]), flush=True)
        have_passed &= not problems
    return have_passed


def main():
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: interrupted.set())

    products = defaultdict(list)
    for path in sys.argv[1:] or sorted(CONTENT.glob("*.md")):
        page = Page(Path(path))
        products[page.script.name].append(page)

    with ThreadPoolExecutor(len(products)) as pool:
        results = list(pool.map(run_in_turn, products.values()))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
