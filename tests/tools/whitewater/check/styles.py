#!/usr/bin/env -S python3 -B
"""Random histories with known verdicts, written in random styles, never get a wrong verdict."""
import json
import os
import pathlib
import random
import re
import shlex
import subprocess
import tempfile
import unittest

from checking import NOT_LINEARIZABLE, PASSED, REFUSED, UNDECIDED

NAMES = {"client": ["client", "process"], "op": ["op", "operation"], "key": ["key", "k"],
         "start": ["start", "begin", "t0"], "end": ["end", "finish", "t1"],
         "found": ["found", "exists", "hit", None], "before": ["result", "prev", None]}


def random_history(chance):
    """Returns operations that follow each other, each with the state that it has found."""
    state, operations = {}, []
    for number in range(12):
        key = chance.choice("xy")
        op = chance.choice(["put", "put", "get", "get", "delete"] if number > 3 else ["put"])
        operations.append({"client": chance.randrange(3), "op": op, "key": key,
                           "value": f"v{number}", "seen": state.get(key), "at": number})
        if op != "get":
            state[key] = f"v{number}" if op == "put" else None
    return operations


class Style:
    def __init__(self, chance):
        self.names = {ours: chance.choice(theirs) for ours, theirs in NAMES.items()}
        self.is_csv = chance.random() < 0.4
        self.is_nested = not self.is_csv and chance.random() < 0.4
        self.separator = chance.choice([",", ", ", " | "])
        self.units = chance.choice([[1] * 3, [1000] * 3, [1, 1000, 10**6]])
        self.missing = "" if self.names["found"] and chance.random() < 0.5 else None
        if self.is_nested and self.names["before"] == "result":
            self.names["before"] = "prev"
        self.truths = {f"{ours}={theirs}" for ours, theirs in self.names.items()} | {"unit=mixed"}

    def is_true(self, words, doubts):
        """Says if the last option of a command describes this style."""
        if words[-1] not in ("blanks", "--exact"):
            return words[-1] in self.truths
        lines = [doubt["line"] for doubt in doubts if doubt["name"] == "blanks"]
        return any((self.kinds[line - 1 - self.is_csv] == "put") == (words[-1] == "--exact")
                   for line in lines)

    def shows_what_it_found(self, operation):
        return {"get": True, "put": self.names["before"], "delete": self.names["found"]}[
            operation["op"]]

    def record(self, operation):
        unit = self.units[operation["client"]]
        start = (1_700_000_000_000 + 100 * operation["at"]) * unit
        fields = {**operation, "start": start, "end": start + 10 * unit}
        record = {self.names[ours]: fields[ours]
                  for ours in ("client", "op", "key", "start", "end")}
        reply, seen = {}, operation["seen"]
        if operation["op"] == "put":
            record["value"] = operation["value"]
            reply[self.names["before"]] = seen
        else:
            reply[self.names["found"]] = seen is not None
        if operation["op"] == "get":
            reply["value"] = seen or self.missing
        reply.pop(None, None)
        return record | ({"output": {"status": "ok", **reply}} if self.is_nested else reply)

    def text(self, operations):
        self.kinds = [operation["op"] for operation in operations]
        records = [self.record(operation) for operation in operations]
        if not self.is_csv:
            return "".join(json.dumps(record) + "\n" for record in records)
        header = list({name: 0 for record in records for name in record})
        rows = [[json.dumps(record.get(name)).strip('"').replace("null", "") for name in header]
                for record in records]
        return "".join(self.separator.join(row) + "\n" for row in [header, *rows])


def spoil(operations, style, chance):
    """Lets one operation find something that wasn't there."""
    victim = chance.choice([op for op in operations[2:] if style.shows_what_it_found(op)] or [None])
    if victim is not None:
        victim["seen"] = None if victim["seen"] else "v0"
    return victim is not None


class Styles(unittest.TestCase):
    def verdict(self, file, style):
        """Follows the suggestions that are true for the style, until there is a verdict."""
        words = ["check", "--json", str(file)]
        for _ in range(8):
            done = subprocess.run([os.environ["WHITEWATER"], *words], capture_output=True,
                                  text=True, check=False)
            if done.returncode == REFUSED:
                ours = re.search(r"--field (\w+)=NAME", done.stderr)
                self.assertTrue(ours, done.stderr)
                words += ["--field", f"{ours[1]}={style.names[ours[1]]}"]
            elif done.returncode == UNDECIDED:
                result = json.loads(done.stdout)
                commands = [shlex.split(text)[1:] for text in result["commands"]]
                doubts = result["ignored"]["first"]
                words = next((words for words in commands if style.is_true(words, doubts)), None)
                self.assertTrue(words, done.stdout)
            else:
                break
        return done.returncode

    def test_each_gets_its_verdict(self):
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "history")
        for seed in range(int(2000 * float(os.environ.get("WHITEWATER_TEST_SCALE", 0.25)))):
            chance = random.Random(seed)
            operations, style = random_history(chance), Style(chance)
            is_spoiled = seed % 2 == 1 and spoil(operations, style, chance)
            file.write_text(style.text(operations))
            with self.subTest(seed=seed, text=file.read_text()):
                self.assertEqual(self.verdict(file, style),
                                 NOT_LINEARIZABLE if is_spoiled else PASSED)


if __name__ == "__main__":
    unittest.main()
