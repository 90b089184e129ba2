"""Lets the swarm search for a mutant or a planted bug, and measures what that takes."""

import json
import re
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

MOST_RUNS = 30_000
FEW_RUNS = 300
# With this argument, tests/run_dialects runs a Raft that has all features and no quirks.
EVERY_FEATURE = "follower_reads"

Outcome = tuple[int, str | None]  # the number of runs, and the first problem


def search(program: Path, bug: str | None, *options: str) -> Outcome:
    def limit_memory() -> None:  # a mutant may allocate in an endless loop
        resource.setrlimit(resource.RLIMIT_AS, (1 << 30, 1 << 30))

    with tempfile.TemporaryDirectory() as folder:
        command = [str(program), "explore", "--swarm", "--fail-fast", "--no-shrink"]
        command += ["--out", folder]
        command += ["--set", f"mutation={bug}"] if bug else []
        done = subprocess.run([*command, *options], capture_output=True, text=True,
                              preexec_fn=limit_memory)
        results = Path(folder, "results.jsonl")
        if not results.exists():
            sys.exit(f"{bug}: {done.stderr}")
        runs = [json.loads(line) for line in results.read_text().splitlines()]
    # The search can also fail without a failed run in its results: it may exceed a limit on the
    # Raft's costs (a budget), or run out of memory.
    budgets = re.findall(r"^FAIL .*\((budget\.\w+)\)", done.stdout, re.MULTILINE)
    failures = [run["id"] for run in runs if run["verdict"] not in ("passed", "vacuous")]
    problem = [*failures, *budgets, f"exit code {done.returncode}"][0]
    return len(runs), problem if done.returncode else None


def search_in_dialect(program: Path, bug: str, first: int, last: int) -> Outcome:
    """Searches with tests/run_dialects. Reports 0 runs if the bug can't occur in its Raft."""
    done = subprocess.run([program, str(first), str(last), EVERY_FEATURE, "swarm", bug],
                          capture_output=True, text=True)
    if found := re.match(r"(\d+) runs: (\S+)", done.stdout):
        return int(found[1]), found[2]
    if done.returncode:
        sys.exit(f"{bug}: exit code {done.returncode} {done.stderr}")
    return (0, done.stdout.strip()) if done.stdout else (last - first + 1, None)


def count_runs(find: Callable[[str, int, int], Outcome], bugs: list[str]) -> bool:
    """Searches five times per bug. Returns True if all find it, and 90% within FEW_RUNS runs."""
    needed: list[float] = []
    for bug in bugs:
        found = [find(bug, s, s + MOST_RUNS - 1) for s in range(1, 500_000, 100_000)]
        if found[0][0] == 0:
            print(f"{bug:36} {found[0][1]}")
            continue
        runs = [count if problem else float("inf") for count, problem in found]
        print(f"{bug:36} median {statistics.median(runs):6}, worst {max(runs):6}",
              *sorted({problem or "nothing" for _, problem in found}), flush=True)
        needed += runs
    if not needed:
        sys.exit("there is no such bug to search for")
    soon = sum(runs <= FEW_RUNS for runs in needed) / len(needed)
    print(f"runs until the first failure: median {statistics.median(needed)}, worst {max(needed)},"
          f" at most {FEW_RUNS} in {soon:.0%} of {len(needed)} searches")
    return max(needed) <= MOST_RUNS and soon >= 0.9


def count_harms(program: Path, bugs: list[str], settings: list[str]) -> bool:
    """Returns True if 90% of the bugs that first break an internal rule also show real harm."""
    shown = []
    for bug in bugs:
        with tempfile.TemporaryDirectory() as folder:
            began = time.monotonic()
            subprocess.run([program, "explore", "--swarm", "--fail-fast", "--out", folder,
                            "--seeds", f"1..{MOST_RUNS}", "--set", f"mutation={bug}", *settings],
                           capture_output=True)
            for note in Path(folder).glob("failures/*/harm.txt"):
                shown.append(note.with_name("harm").is_dir())
                print(f"{bug:36} {time.monotonic() - began:3.0f} s  {note.parent.name}:",
                      note.read_text().partition(":")[0].strip(), flush=True)
    print(f"harm is shown for {sum(shown)} of the {len(shown)} bugs that first break a rule")
    return sum(shown) >= 0.9 * len(shown)
