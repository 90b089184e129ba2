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
    with that file's scenarios, seeds, and known failures. Otherwise, the swarm draws one scenario
    per seed, by default for the seeds 1 to 100. The arguments override these choices.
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
    name = os.environ.get("WHITEWATER") or "whitewater"
    if not (program := shutil.which(name)):
        raise RuntimeError(f"can't find the program {name}, which pip doesn't install; install "
                           "Whitewater's package, or set WHITEWATER to the program's path")
    results = tempfile.mkdtemp(prefix="whitewater-")
    words = [f"--from={file.parent}", f"--raft-command={command_for(file)}", f"--out={results}"]
    words += [f"--seeds={seeds[0]}..{seeds[-1]}"] if seeds else []
    files = [scenario if str(scenario).startswith("@") else os.path.abspath(scenario)
             for scenario in scenarios]
    done = subprocess.run([program, "kit", "search", *words, *args, "--", *files], encoding="utf-8",
                          errors="replace", stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    # pytest's summary shows the first line. The results stay, for the commands in the output.
    if done.returncode == USAGE_ERROR:
        blamed = re.search(r"\S+\.py:\d+: .*", done.stdout)
        raise RuntimeError(f"{blamed[0] if blamed else 'bad input'}\n{done.stdout}")
    if done.returncode != 0:
        titles = "; ".join(re.findall(r"REPORT\.md\n# (.*)", done.stdout))
        raise AssertionError(f"{titles or 'the search has failed'}\n{done.stdout}")
    shutil.rmtree(results)
    print(done.stdout, end="")  # the summary names each check that was skipped


def command_for(adapter: Path) -> str:
    """Returns a command that also works outside the test, because replays use it."""
    usual = (STANDARD_LIBRARY.rstrip(os.sep), *site.getsitepackages())
    path = [os.path.abspath(folder) for folder in sys.path
            if not folder.startswith(usual) and os.path.exists(folder or ".")]
    path += [".", "src"]  # the project's folders, as in a whitewater.toml from `init`
    return shlex.join(["env", "PYTHONHASHSEED=0", f"PYTHONPATH={os.pathsep.join(path)}",
                       sys.executable, "-B", "-m", __package__, str(adapter)])
