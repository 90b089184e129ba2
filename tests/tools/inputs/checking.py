"""Runs `whitewater check` on texts. WHITEWATER names the program."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

PASSED, UNSAFE, REFUSED, NOT_LINEARIZABLE, VACUOUS, UNDECIDED = 0, 1, 2, 3, 7, 8


def json_lines(*objects: object) -> str:
    return "".join(json.dumps(each) + "\n" for each in objects)


class CheckTest(unittest.TestCase):
    def expect(self, code: int, texts: str | list[str], options: str = "", says: str = "") -> None:
        """Checks one file for each text, and compares the exit code and the output."""
        with tempfile.TemporaryDirectory() as folder:
            files = []
            for number, text in enumerate([texts] if isinstance(texts, str) else texts):
                files.append(pathlib.Path(folder, f"{number}.log"))
                files[-1].write_text(text)
            result = subprocess.run([os.environ["WHITEWATER"], "check", *files, *options.split()],
                                    capture_output=True, text=True)
        output = " ".join((result.stdout + result.stderr).split())
        with self.subTest(texts=texts, options=options):
            self.assertEqual(result.returncode, code, output)
            self.assertIn(says, output)
