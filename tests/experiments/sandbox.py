"""A reader's directory and terminals, and the check that nothing outlives them."""

import contextlib
import os
import pwd
import re
import select
import shutil
import signal
import subprocess
import tempfile
import termios
import threading
import time
from pathlib import Path

from page import PROMPT

# Longer than the scripts' own limit, so that a failure shows their error.
TIMEOUT_SECONDS = 150
EXIT_TIMEOUT_SECONDS = 15
POLL_SECONDS = 0.1
FINAL_PROMPT = re.compile(rf"^{PROMPT}\Z".encode(), re.MULTILINE)

# A signal only sets this, so that it can't cut a cleanup short.
interrupted = threading.Event()


class Failure(Exception):
    """An experiment didn't go as its page says."""


def wait_until(condition, seconds=TIMEOUT_SECONDS):
    """Polls a condition, and returns whether it became true in time."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(POLL_SECONDS)
    return True


class Sandbox:
    """A directory with a cluster script. Under root, its programs run as `nobody`."""

    def __init__(self, script):
        self.script = script.name
        self.terminals = {}
        self.account = {}
        if os.geteuid() == 0:
            nobody = pwd.getpwnam("nobody")
            self.account = {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}

        source = script.read_bytes()
        # $TMPDIR may be private to root, or too long for a Unix socket's path.
        self.home = Path(tempfile.mkdtemp(prefix="hb-experiment-", dir="/tmp")).resolve()
        self.work = self.home / "work"
        self.temp = self.home / "temp"
        self.work.mkdir()
        self.temp.mkdir()
        (self.work / self.script).write_bytes(source)
        for path in [*self.home.rglob("*"), self.home]:
            self.hand_over(path)

    def hand_over(self, file):
        """Makes the sandbox's user the owner of a path or a file descriptor."""
        if self.account:
            os.chown(file, self.account["user"], self.account["group"])

    def spawn(self, command, **options):
        """Starts a program in its own session, where Ctrl-C doesn't reach it."""
        environment = {
            "PATH": os.environ["PATH"],
            "HOME": self.home,
            "TMPDIR": self.temp,
            "PS1": "$ ",
            "TERM": "dumb",
            "PAGER": "cat",
        }
        if postgres := os.environ.get("PG_BIN"):
            postgres = os.path.abspath(postgres)
            environment.update(PG_BIN=postgres, PATH=f"{postgres}:{environment['PATH']}")

        return subprocess.Popen(
            command, env=environment, start_new_session=True, **self.account, **options
        )

    def output_of(self, command, cwd):
        """Runs a program, and returns its standard output even if it fails."""
        process = self.spawn(command, cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        return process.communicate()[0].decode()

    def terminal(self, name):
        """Returns a terminal, which is opened on first use."""
        if name not in self.terminals:
            self.terminals[name] = Terminal(self)
            self.terminals[name].read_output()
        return self.terminals[name]

    def processes(self):
        """Returns the IDs of the processes that work in the sandbox, including daemons."""
        # In a container, even root may not read the links of another user's processes.
        find = ["find", "/proc", "-maxdepth", "2", "-name", "cwd", "-lname", f"{self.home}*"]
        return [int(Path(link).parent.name) for link in self.output_of(find, cwd="/").split()]

    def close_terminals(self):
        """Hangs up, as closing the windows would."""
        for terminal in self.terminals.values():
            terminal.device.close()

    def stop_cluster(self):
        """Does what the pages ask of a reader who doesn't finish."""
        self.close_terminals()
        self.output_of(["sh", self.script, "stop"], cwd=self.work)

    def leftovers(self, seconds=EXIT_TIMEOUT_SECONDS):
        """Closes the terminals, and describes the processes and files that remain."""
        self.close_terminals()
        wait_until(lambda: not self.processes(), seconds)

        paths = [*self.work.iterdir(), *self.temp.iterdir()]
        files = [f"file {path.name}" for path in paths if path.name != self.script]
        return files + [f"process {pid}" for pid in self.processes()]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop_cluster()
        while processes := self.processes():
            for pid in processes:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)

        for terminal in self.terminals.values():
            terminal.shell.wait()
        shutil.rmtree(self.home)


class Terminal:
    """An interactive shell on a pseudoterminal that doesn't echo."""

    def __init__(self, sandbox):
        ours, theirs = os.openpty()
        settings = termios.tcgetattr(theirs)
        local_flags = 3
        settings[local_flags] &= ~termios.ECHO
        termios.tcsetattr(theirs, termios.TCSANOW, settings)

        # Bash reopens the device, which makes it the controlling terminal.
        sandbox.hand_over(theirs)
        bash = ["bash", "--norc", "--noediting", "-i"]
        self.shell = sandbox.spawn(
            bash, cwd=sandbox.work, stdin=theirs, stdout=theirs, stderr=theirs
        )
        os.close(theirs)

        self.device = open(ours, "r+b", buffering=0)
        self.prompt = ""

    def enter(self, command):
        """Types a command. There is no prompt until its output has been read."""
        self.prompt = ""
        self.device.write(f"{command}\n".encode())

    def prints_within(self, seconds):
        """Returns whether there is something to read in this time."""
        readable, _, _ = select.select([self.device], [], [], seconds)
        return bool(readable)

    def read_output(self):
        """Waits for the next prompt, and returns what came before it."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        output = b""
        while not (prompt := FINAL_PROMPT.search(output)):
            if interrupted.is_set():
                raise Failure("interrupted")
            if time.monotonic() > deadline:
                raise Failure(f"timed out waiting for a prompt, after {output!r}")
            if self.prints_within(POLL_SECONDS):
                output += self.device.read(4096).replace(b"\r", b"")

        self.prompt = prompt[0].decode()
        return output[: prompt.start()].decode(errors="replace")
