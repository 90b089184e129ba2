"""Runs linters side by side and reports their results."""

import os
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import TypeVar

Item = TypeVar("Item")
Result = TypeVar("Result")


class CannotCheck(Exception):
    """The reason why a check didn't run. It counts as a failure."""


class Findings(Exception):
    """The complaints of a linter."""


class Excused(Exception):
    """The reason why a check didn't have to run."""


@dataclass(frozen=True)
class Check:
    """One linter on one file. `run` returns if the file passes, and raises otherwise."""

    linter: str
    file: str
    run: Callable[[str], object]


def execute(*command: str, folder: str = ".") -> str:
    """Returns all that the command prints. Raises Findings if its exit code isn't 0."""
    try:
        done = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, errors="replace",
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    except FileNotFoundError as error:
        raise CannotCheck(f"{command[0]} is missing; run tools/setup --lint") from error
    if done.returncode != 0:
        raise Findings(done.stdout.rstrip() or f"{command[0]} ended with {done.returncode}")
    return done.stdout


def in_parallel(work: Callable[[Item], Result], items: list[Item]) -> Iterator[Result]:
    """Works on one item per processor, and yields the results in the order of the items."""
    pool = ThreadPoolExecutor(len(os.sched_getaffinity(0)))
    try:
        yield from pool.map(work, items)
    finally:
        pool.shutdown(cancel_futures=True)


def outcome_of(check: Check) -> Exception | None:
    try:
        check.run(check.file)
    except (CannotCheck, Findings, Excused) as outcome:
        return outcome
    return None


def run_checks(program: str, checks: list[Check]) -> int:
    """Starts the checks in their order and prints the results. Returns the exit code."""
    passed: Counter[str] = Counter()
    excused: list[str] = []
    failed: list[str] = []
    printed: set[str] = set()
    for check, outcome in zip(checks, in_parallel(outcome_of, checks)):
        name = f"{check.file} ({check.linter})"
        if outcome is None:
            passed[check.linter] += 1
        elif isinstance(outcome, Excused):
            excused.append(f"excused: {name}: {outcome}")
        elif isinstance(outcome, CannotCheck):
            failed.append(f"NOT CHECKED: {name}: {outcome}")
        else:
            if str(outcome) not in printed:  # the files of a Go package share their findings
                print(outcome, flush=True)
            printed.add(str(outcome))
            failed.append(f"FAILED: {name}")
    print(*excused, *failed, sep="\n")
    print(f"{program}: {len(failed)} failed, {len(excused)} excused, {passed.total()} passed",
          f"({tally(passed.elements())})")
    return 1 if failed else 0


def tally(names: Iterable[str]) -> str:
    """Counts equal names: "2 flake8, 1 mypy"."""
    return ", ".join(f"{count} {name}" for name, count in Counter(names).most_common()) or "none"


def run_program(program: str, main: Callable[[], int]) -> None:
    """Exits with the result of `main`, or with 2 if it couldn't start its checks."""
    try:
        sys.exit(main())
    except (CannotCheck, Findings) as error:
        print(f"{program}: nothing was checked: {error}", file=sys.stderr)
        sys.exit(2)
