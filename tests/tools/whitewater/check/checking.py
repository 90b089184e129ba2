"""Runs `whitewater check` on texts. WHITEWATER names the program."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

PASSED, UNSAFE, REFUSED, NOT_LINEARIZABLE, VACUOUS, UNDECIDED = 0, 1, 2, 3, 7, 8


def json_lines(*objects: object) -> str:
    return "".join(json.dumps(record) + "\n" for record in objects)


class CheckTest(unittest.TestCase):
    def expect(self, code: int, texts: str | list[str] | dict[str, str], options: str = "",
               says: str = "", as_folder: bool = False) -> str:
        """Checks one file for each text, compares the exit code and the output, and returns that.

        A dictionary has the texts by the names of their files.
        """
        if isinstance(texts, str):
            texts = [texts]
        if isinstance(texts, list):
            texts = {f"{number}.log": text for number, text in enumerate(texts)}
        with tempfile.TemporaryDirectory() as folder:
            files = []
            for name, text in texts.items():
                files.append(pathlib.Path(folder, name))
                files[-1].write_text(text)
            if as_folder:
                files = [pathlib.Path(folder)]
            result = subprocess.run([os.environ["WHITEWATER"], "check", *files, *options.split()],
                                    capture_output=True, text=True)
        output = " ".join((result.stdout + result.stderr).split())
        with self.subTest(texts=texts, options=options):
            self.assertEqual(result.returncode, code, output)
            self.assertIn(says, output)
        return output
