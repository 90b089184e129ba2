"""Asks git which files are new, and which changed recently."""

import os
import subprocess
import tempfile
from dataclasses import dataclass

from linting.results import CannotCheck

# The files of this commit are exempt from the checks that they didn't have then.
BASELINE = "0d518e1bfd86315848a6f636718c753a678414d3"


@dataclass(frozen=True)
class Tree:
    """The files of the working tree that git doesn't ignore."""

    new: list[str]
    old: list[str]
    moved: dict[str, str]  # the former names of the old files that have moved


def git(*arguments: str, index: str | None = None) -> list[str]:
    """Returns the fields that git prints. They end in NUL if the arguments include -z."""
    environment = {**os.environ, "GIT_INDEX_FILE": index} if index else None
    try:
        done = subprocess.run(["git", *arguments], env=environment, capture_output=True,
                              text=True, check=False)
    except FileNotFoundError as error:
        raise CannotCheck("git is missing") from error
    if done.returncode != 0:
        raise CannotCheck(f"git {arguments[0]}: {done.stderr.strip()}")
    return [field for field in done.stdout.split("\0" if "-z" in arguments else "\n") if field]


def compare_with(baseline: str) -> Tree:
    """Sorts the files into those that the commit had, under any name, and the others."""
    try:
        git("cat-file", "-e", f"{baseline}^{{commit}}")
    except CannotCheck as error:
        raise CannotCheck(f"only a clone with the commit {baseline[:7]} tells which files are new."
                          f" In a shallow one, run `git fetch --unshallow`.\n{error}") from error
    listed = git("ls-files", "-z", "--cached", "--others", "--exclude-standard")
    files = sorted(set(filter(os.path.isfile, listed)))

    # Git follows a move only to a file in the index, so a temporary index lists them all. With -B,
    # it also follows a file whose former name now belongs to another.
    with tempfile.TemporaryDirectory() as folder:
        index = f"{folder}/index"
        git("read-tree", "HEAD", index=index)
        git("add", "--all", "--intent-to-add", index=index)
        fields = git("diff", "-z", "--name-status", "-B", "-M", "-l0", "--diff-filter=RC",
                     baseline, "--", index=index)
    moved = dict(zip(fields[2::3], fields[1::3]))
    old = {*git("ls-tree", "-z", "-r", "--name-only", baseline), *moved}
    return Tree(new=[file for file in files if file not in old],
                old=[file for file in files if file in old], moved=moved)


def recently_changed() -> list[str]:
    """Returns the files that changed since the branch left origin/main, the latest first.

    On main itself, these are the files of the last 10 commits.
    """
    has_main = git("for-each-ref", "refs/remotes/origin/main")
    is_ahead = has_main and git("rev-list", "-n1", "origin/main..HEAD")
    commits = "origin/main..HEAD" if is_ahead else "-n10"
    files = (git("ls-files", "-z", "--others", "--exclude-standard")
             + git("diff", "-z", "--name-only", "HEAD")
             + git("log", "-z", "--format=", "--name-only", commits))
    return list(filter(os.path.isfile, dict.fromkeys(files)))
