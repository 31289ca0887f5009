"""Tests the tutorial runner with small pages and the local shell."""

import contextlib
import io
import tempfile
import unittest
from pathlib import Path

import tutorial

DOCS = Path(__file__).resolve().parents[2] / "docs"


def block(*lines: str) -> str:
    return "\n".join(["```console", *lines, "```", ""])


class TutorialTest(unittest.TestCase):
    def run_page(self, text: str) -> int:
        with tempfile.TemporaryDirectory() as directory, contextlib.redirect_stdout(io.StringIO()):
            page = Path(directory, "page.md")
            page.write_text(text, encoding="utf-8")
            lab = tutorial.Lab(
                lambda _, script: ["bash", "-c", f"cd {directory}\n{script}"],
                act=lambda words: Path(directory, words[0]).touch(),
                password=lambda host: f"of-{host}",
                placeholders=["CODE"],
            )
            return tutorial.run(page, lab)

    def test_every_tutorial_of_the_manual_has_commands(self) -> None:
        pages = list(DOCS.glob("tutorials/*.md"))
        self.assertTrue(pages)
        for page in pages:
            with self.subTest(page.name):
                self.assertTrue(tutorial.parse(page.read_text(encoding="utf-8")))

    def test_output_may_differ_only_in_spaces_times_and_omissions(self) -> None:
        output = "header\nweb   runs on bob (0.3 s)\n12:00:01.5 10.0.0.1 up\n"
        tutorial.compare(["web runs on ... (2 min)", "03:14:15 10.0.0.1 up"], output)
        for expected in ["web runs on alice ..."], ["... 10.0.0.2 up"], ["web runs"], ["web ...", "header"]:
            with self.subTest(expected), self.assertRaises(tutorial.TutorialError):
                tutorial.compare(expected, output)

    def test_wrong_output_names_the_line(self) -> None:
        with self.assertRaisesRegex(tutorial.TutorialError, r"page.md:3: the output has no line 'two'"):
            self.run_page(block("$ true", "$ echo one", "two"))

    def test_exit_status_applies_to_one_block(self) -> None:
        with self.assertRaisesRegex(tutorial.TutorialError, r"page.md:6: exit status 3, expected 0"):
            self.run_page("<!-- lab: exit 3 -->\n" + block("$ exit 3") * 2)

    def test_multiline_commands_exports_actions_and_skipped_blocks(self) -> None:
        page = block("a# export X=1", "a# cat <<EOF", "$ $X", "EOF", "...1", "b# echo \\", '  "[$X]"', "[]")
        page += "<!-- lab: skip -->\n" + block("$ false") + "<!-- lab: do file -->\n" + block("$ test -f file")
        self.assertEqual(self.run_page(page), 5)

    def test_dialog_between_two_hosts(self) -> None:
        first = "a# echo join x7; read -p 'Accept b? [y/N] ' r; echo got $r"
        second = "b# read -sp 'Password: ' p; echo; test $p-CODE = of-b-x7"
        page = "<!-- lab: background -->\n" + block(first, "join CODE") + block(second, "Password:")
        page += "<!-- lab: continue a -->\n" + block("Accept b? [y/N] y", "got y")
        self.assertEqual(self.run_page(page), 3)

    def test_a_placeholder_can_be_an_answer(self) -> None:
        page = block("a# echo Code: x7", "Code: CODE")
        page += block("b# read -p 'Code from hactl init: ' c; test $c = x7", "Code from hactl init: CODE")
        self.assertEqual(self.run_page(page), 2)

    def test_malformed_pages_are_refused(self) -> None:
        for page in "<!-- lab: wait -->", block("no prompt"), block("$ cat <<EOF"), "```console\n$ true":
            with self.subTest(page), self.assertRaisesRegex(tutorial.TutorialError, r"^line \d+: "):
                tutorial.parse(page)
