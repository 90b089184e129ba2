"""Runs Whitewater on an adapter, from pytest or unittest."""
import os
import re
import shlex
import shutil
import site
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from ._mistakes import STANDARD_LIBRARY

USAGE_ERROR = 2


def search(adapter: str | os.PathLike[str], *, seeds: range | None = None,
           scenarios: Sequence[str] = (), args: Sequence[str] = ()) -> None:
    """Searches for bugs, and raises AssertionError with the report of each shrunk failure.

        def test_raft():
            whitewater.search("adapter.py", seeds=range(1, 501), args=["--set=nodes=5"])

    adapter: its path, from the folder of the calling file, or else from the current one. It runs
        with the test's Python and sys.path.
    scenarios: files, folders, or names such as "@all", to run in place of the swarm.
    args: more arguments for the program. That is `whitewater` on the PATH, unless the variable
        WHITEWATER names another.

    If the adapter's folder or one above it has a whitewater.toml, the search is `whitewater test`,
    with that file's scenarios, seeds, and known failures. Otherwise, the swarm draws 100 scenarios.
    Raises RuntimeError if it can't search, as after a mistake in the adapter.
    """
    __tracebackhide__ = True  # pytest then shows the report, and not this function
    if not isinstance(adapter, (str, os.PathLike)):
        raise TypeError('search() takes the path of a file that calls serve(), as in "adapter.py"')
    if isinstance(scenarios, str) or isinstance(args, str):
        raise TypeError('scenarios and args are lists, such as ["@election"]')
    if seeds is not None and not (isinstance(seeds, range) and seeds and seeds.step == 1):
        raise TypeError(f"seeds is {seeds!r}; make it a range such as range(1, 101)")
    beside_test = Path(sys._getframe(1).f_code.co_filename).parent / adapter
    file = (beside_test if beside_test.exists() else Path(adapter)).absolute()
    project = project_of(file, args)
    command = ["test"] if project else ["explore"] if scenarios else ["explore", "--swarm"]
    if seeds := seeds or (range(1, 101) if scenarios or not project else None):
        command.append(f"--seeds={seeds[0]}..{seeds[-1]}")
    command += [name if str(name).startswith("@") else os.path.abspath(name) for name in scenarios]
    results = Path(tempfile.mkdtemp(prefix="whitewater-"))
    command += [*args, f"--out={results}", "--raft-command", command_for(file, project)]
    done = run(command, project)
    # pytest's summary shows the first line. The results stay, for the commands in the output.
    if done.returncode == USAGE_ERROR:
        found = re.search(r"\S+\.py:\d+: .*", done.stdout)
        raise RuntimeError(f"{found[0] if found else 'bad input'}\n{done.stdout}")
    if done.returncode != 0:
        reports = reports_in(results)
        titles = "; ".join(re.findall(r"REPORT\.md\n# (.*)", reports)) or "the search has failed"
        raise AssertionError(f"{titles}\n{reports}{done.stdout}")
    shutil.rmtree(results)
    print(done.stdout, end="")  # it names each check that was skipped


def run(arguments: list[str], folder: Path | None = None) -> subprocess.CompletedProcess[str]:
    __tracebackhide__ = True
    name = os.environ.get("WHITEWATER") or "whitewater"
    if not (program := shutil.which(name)):
        raise RuntimeError(f"can't find the program {name}, which pip doesn't install; install "
                           "Whitewater's package, or set WHITEWATER to the program's path")
    return subprocess.run([os.path.abspath(program), *arguments], cwd=folder, encoding="utf-8",
                          errors="replace", stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def project_of(adapter: Path, args: Sequence[str]) -> Path | None:
    """Returns the folder of the whitewater.toml that applies."""
    project = next((each for each in adapter.parents if (each / "whitewater.toml").exists()), None)
    # A test with --shard=1/2 must still work after somebody has run `whitewater init`.
    for name in (arg.partition("=")[0] for arg in args if project and arg.startswith("--")):
        if name not in run(["test", "--help"]).stdout.split():
            print(f"This search ignores whitewater.toml, because `whitewater test` has no {name}.")
            return None
    return project


def command_for(adapter: Path, project: Path | None) -> str:
    """Returns a command that also works outside the test, because replays use it."""
    usual = (STANDARD_LIBRARY.rstrip(os.sep), *site.getsitepackages())
    path = [os.path.abspath(each) for each in sys.path
            if not each.startswith(usual) and os.path.exists(each or ".")]
    path += [str(project), str(project / "src")] if project else []  # as in the file from `init`
    return shlex.join(["env", "PYTHONHASHSEED=0", f"PYTHONPATH={os.pathsep.join(path)}",
                       sys.executable, "-B", "-m", __package__, str(adapter)])


def reports_in(results: Path) -> str:
    """Returns the report of each failure, without the one part that is for a browser."""
    reports = "".join(f"{file}\n{file.read_text('utf-8', 'replace')}\n"
                      for file in sorted(results.glob("failures/*/REPORT.md")))
    return re.sub(r"(?s)```mermaid\n.*?```", "(The file has a diagram here.)", reports)
