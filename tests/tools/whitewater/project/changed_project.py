"""A repository with a small Raft, for the tests that compare a change with its base."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
ROOT = Path(__file__).resolve().parents[4]
PROJECT = """\
build = 'cc -shared -fPIC -I "$WHITEWATER_INCLUDE" -o raft.so raft.c'
raft = "raft.so"

[profile.default]
seeds = "1..12"
"""
FIRST_LINE_OF_STEP = "    s->now = event->now_us;\n"


def git(words):
    settings = "-c user.name=A -c user.email=a@example.com -c protocol.file.allow=always"
    return subprocess.run(shlex.split(f"git {settings} {words}"), check=True, text=True,
                          capture_output=True).stdout


def commit():
    git("add --all")
    git("commit --allow-empty --message next")


def edit(name, old, new):
    text = Path(name).read_text()
    assert old in text, old
    Path(name).write_text(text.replace(old, new))


def add_bug(name):
    """Switches on one of the bugs of faulty_raft.c."""
    edit("raft.c", f'BUG("{name}")', "true")


def tick_each_millisecond():
    edit("raft.c", "s->commit,        s->deadline,", "s->commit, s->now + 1000,")


def stay_silent_after_restart():
    """Lets a server that has restarted ask for no ticks, so its run has very few events."""
    edit("raft.c", "s->now + 1000,", "s->settings.term > 0 ? 0 : s->now + 1000,")


def files_in(folder):
    return {path: path.read_bytes() for path in Path(folder).rglob("*") if path.is_file()}


def with_status(status, result):
    return [failure for failure in result["failures"] if failure["status"] == status]


class Case(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="a base ")))
        (self.home / "project").mkdir()
        os.chdir(self.home / "project")
        git("init --initial-branch main")
        os.environ["XDG_CACHE_HOME"] = str(self.home / "cache")

    def begin(self, *bugs):
        shutil.copy(ROOT / "tests/tools/whitewater/project/faulty_raft.c", "raft.c")
        Path("whitewater.toml").write_text(PROJECT)
        Path(".gitignore").write_text("*.so\n")
        for bug in bugs:
            add_bug(bug)
        commit()

    def expect(self, code, words):
        done = subprocess.run([PROGRAM, *shlex.split(words)], capture_output=True, text=True,
                              timeout=300, check=False)
        self.assertEqual(done.returncode, code, words + "\n" + done.stdout + done.stderr)
        return done

    def result(self, code, words):
        return json.loads(self.expect(code, f"test --json --no-coverage {words}").stdout)
