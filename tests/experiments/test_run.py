"""Tests that the runner fails when it should, and always cleans up."""

import contextlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import run
from page import Mode, Step
from sandbox import TIMEOUT_SECONDS, Failure, Sandbox, wait_until

SCRIPT = run.CONTENT / "redis-cluster.sh"
PORTS = [26390, 26391, 26392]


def setUpModule():
    # Unwind the `with` blocks, as Ctrl-C does.
    signal.signal(signal.SIGTERM, signal.default_int_handler)


@contextlib.contextmanager
def changed_failover(old, new):
    """Starts the runner on a copy of the Redis failover page, with one change."""
    text = (run.CONTENT / "redis-failover.md").read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as directory:
        shutil.copy(SCRIPT, directory)
        page = Path(directory, "changed.md")
        page.write_text(text.replace(old, new, 1), encoding="utf-8")

        command = [sys.executable, "-B", run.__file__, page]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as runner:
            try:
                yield runner
            finally:
                runner.terminate()
                runner.wait()


def is_listening(port):
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


def sandboxes():
    return set(Path("/tmp").glob(f"hb-experiment-*/work/{SCRIPT.name}"))


class RunnerTest(unittest.TestCase):
    def setUp(self):
        self.earlier_sandboxes = sandboxes()

    def assert_fails_cleanly(self, runner, message):
        output, _ = runner.communicate()
        self.assertEqual(runner.returncode, 1)
        self.assertIn(message, output)
        self.assertNotIn("left behind", output)
        self.assertFalse(any(map(is_listening, PORTS)))
        self.assertEqual(sandboxes(), self.earlier_sandboxes)

    def test_a_changed_result_fails(self):
        with changed_failover("(integer) 0", "(integer) 7") as runner:
            self.assert_fails_cleanly(runner, "expected:\n(integer) 7\nbut got:\n(integer) 0")

    def test_a_signal_stops_the_servers(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            # There is no third replica, so the page can't finish before the signal.
            with self.subTest(number), changed_failover("> WAIT 2", "> WAIT 3") as runner:
                self.assertTrue(wait_until(lambda: all(map(is_listening, PORTS))))
                runner.send_signal(number)
                self.assert_fails_cleanly(runner, "interrupted")


class SandboxTest(unittest.TestCase):
    def test_a_daemon_and_its_file_are_reported_and_removed(self):
        with Sandbox(SCRIPT) as sandbox:
            daemon = "tail -f /dev/null >stray & echo $!"
            pid = sandbox.output_of(["sh", "-c", daemon], cwd=sandbox.work).strip()
            self.assertEqual(sandbox.leftovers(seconds=0), ["file stray", f"process {pid}"])

        self.assertEqual(sandbox.processes(), [])
        self.assertFalse(sandbox.home.exists())

    def test_pg_bin_chooses_the_postgres_programs(self):
        with Sandbox(run.CONTENT / "postgres-cluster.sh") as sandbox:
            initdb = sandbox.home / "initdb"
            initdb.write_text('#!/bin/sh\ntouch "$0.ran"\nexit 1\n', encoding="utf-8")
            initdb.chmod(0o755)
            for name in ("pg_ctl", "pg_basebackup", "psql"):
                shutil.copy(initdb, sandbox.home / name)

            with mock.patch.dict("os.environ", PG_BIN=str(sandbox.home)):
                sandbox.output_of(["sh", "-c", f"psql; sh {sandbox.script} start"], sandbox.work)
            self.assertTrue((sandbox.home / "initdb.ran").exists())
            self.assertTrue((sandbox.home / "psql.ran").exists())

    def test_the_wrong_prompt_fails(self):
        with Sandbox(SCRIPT) as sandbox, self.assertRaisesRegex(Failure, "expected the prompt"):
            run.run_step(Step(1, "Ana", "postgres=# ", "true"), sandbox.terminal("Ana"))

    @mock.patch("run.SILENCE_SECONDS", TIMEOUT_SECONDS)
    def test_a_command_that_should_wait_but_finishes_fails(self):
        with Sandbox(SCRIPT) as sandbox, self.assertRaisesRegex(Failure, "expected it to wait"):
            run.run_step(Step(1, "Ana", "$ ", "true", mode=Mode.BLOCKS), sandbox.terminal("Ana"))
