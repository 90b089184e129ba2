"""Runs clang-tidy 14 on C and C++ files, and remembers which ones passed."""

import hashlib
import json
import os
import re
import shlex
import shutil
import time
from pathlib import Path

from linting.kinds import is_test
from linting.results import CannotCheck, Check, Excused, Findings, execute

TIDY = "clang-tidy-14"
C = (".c", ".h")
BUILD = "build/dev"  # compiles each source alone, with flags that clang understands
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "whitewater/tidy"

# Other presets or other projects compile the sources in these folders.
BUILT_ELSEWHERE = ("tests/benchmarks/", "tests/fuzz/", "tests/outside/", "tools/guests/",
                   "tools/live/")


def always_had_tidy(file: str) -> bool:
    """Returns whether clang-tidy applies to the file even if it isn't new."""
    return file.endswith((".cpp", ".hpp")) and not is_test(file)


def configure() -> dict[str, list[str]]:
    """Generates the headers that the build writes. Returns the flags of each source."""
    execute("tools/dev/build", "dev", "build.ninja")
    targets = execute("ninja", "-C", BUILD, "-t", "targets", "all")
    if headers := re.findall(r"^(generated/\S+\.h(?:pp)?):", targets, re.MULTILINE):
        execute("tools/dev/build", "dev", *headers)
    flags: dict[str, list[str]] = {}
    for entry in json.loads(Path(BUILD, "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        flags.setdefault(os.path.relpath(os.path.realpath(entry["file"])),
                         words[1:words.index("-o")])
    return flags


def cache_key(file: str, flags: list[str]) -> str:
    """Hashes all that the result depends on: program, settings, flags, and included files."""
    program = shutil.which(TIDY)
    if program is None:
        raise CannotCheck(f"{TIDY} is missing; run tools/setup --lint")
    rule = execute("clang-14", "-M", "-w", *flags, file)
    included = shlex.split(rule.replace("\\\n", " "))[1:]
    settings = [str(folder / ".clang-tidy") for folder in Path(file).parents]
    inputs = [program, os.path.relpath(__file__), *filter(os.path.exists, settings), *included]

    # Without the root's path, a clone in another place finds the same keys.
    key = hashlib.sha256(shlex.join(flags + inputs).replace(os.getcwd(), "").encode())
    for name in inputs:
        key.update(hashlib.sha256(Path(name).read_bytes()).digest())
    return key.hexdigest()


class ClangTidy:
    """Checks each file alone, also a header."""

    def __init__(self) -> None:
        self.flags = configure()
        self.started: float | None = None  # when the first file with a time limit came up

    def flags_of(self, file: str) -> list[str]:
        """Returns the file's compiler flags. A header takes those of the nearest source."""
        if file.endswith(".h"):  # its functions are for the files that include it
            return ["-Wall", "-Wno-unused-function", "-Iraft/guest"]
        if file.endswith(C):
            return ["-Wall", "-Iraft/guest"]
        if file in self.flags:
            return self.flags[file]
        if file.endswith(".cpp") and not file.startswith(BUILT_ELSEWHERE):
            raise CannotCheck("the preset dev has no compile command for it")
        nearest = max(self.flags, key=lambda source: len(os.path.commonprefix([source, file])))
        return ["-std=c++20", *self.flags[nearest], "-Iraft/guest"]

    def check(self, file: str) -> None:
        flags = [*self.flags_of(file), "-Wno-unknown-warning-option"]
        passed = CACHE / cache_key(file, flags)
        if passed.exists():
            return
        # C follows the names of whitewater.h, not those of our C++.
        options = ["--checks=-readability-identifier-naming"] if file.endswith(C) else []
        output = execute(TIDY, "--quiet", *options, file, "--", *flags)
        # If it can't read its settings, clang-tidy complains but still exits with 0.
        if re.sub(r"\d+ warnings? generated\.\n", "", output):
            raise Findings(output.rstrip())
        CACHE.mkdir(parents=True, exist_ok=True)
        passed.touch()

    def checks(self, files: list[str]) -> list[Check]:
        return [Check("clang-tidy", file, self.check) for file in files]

    def checks_within(self, seconds: int, files: list[str], new: list[str]) -> list[Check]:
        """Returns checks that stop starting after `seconds`. A new file that misses out fails."""
        def check_in_time(file: str) -> None:
            self.started = self.started or time.monotonic()
            if time.monotonic() - self.started >= seconds:
                raise (CannotCheck if file in new else Excused)(f"no time left after {seconds} s")
            self.check(file)

        return [Check("clang-tidy", file, check_in_time) for file in files]
