"""Tests of the parser and the matcher."""

import unittest

from page import Mode, Step, matches, parse_steps


class MatcherTest(unittest.TestCase):
    def test_all_of_the_output_must_match(self):
        self.assertTrue(matches("(integer) 1", "(integer) 1"))
        for actual in ["", "integer 1", "(integer) 10", " (integer) 1", "(integer) 1\nError"]:
            self.assertFalse(matches("(integer) 1", actual), actual)

    def test_a_command_without_output_must_be_silent(self):
        self.assertFalse(matches("", "Error"))

    def test_a_varying_part_is_some_text_on_one_line(self):
        self.assertTrue(matches("«1» of «2»", "30 of 40"))
        for actual in ["30 to 40", " of 40", "30 of 40\nError"]:
            self.assertFalse(matches("«1» of «2»", actual), actual)

    def test_noise_is_ignored(self):
        self.assertTrue(matches("OK", "\n[1] 42\nOK  \n(1.03s)\n[1]+  Stopped  etcdctl\n"))

    def test_inner_blank_lines_count(self):
        self.assertFalse(matches("a\n\nb", "a\nb"))


class ParserTest(unittest.TestCase):
    def test_only_console_blocks_run_and_only_the_last_command_blocks(self):
        text = "```sh\n$ no\n```\n```console Ana blocks\nOK\n$ a\n1\npostgres=*# b\n```\n"
        expected = [
            Step(5, "Ana", output="OK\n"),
            Step(6, "Ana", "$ ", "a", "1\n"),
            Step(8, "Ana", "postgres=*# ", "b", mode=Mode.BLOCKS),
        ]
        self.assertEqual(parse_steps(text), expected)

    def test_a_malformed_block_is_not_skipped(self):
        for fence in ["```console", "```console Ana twice", "> ```console Ana"]:
            with self.assertRaises(ValueError):
                parse_steps(f"```console Ana\n$ a\n```\n{fence}\n$ b\n```\n")
