"""Runs clang-tidy 14 on C and C++ files, and remembers which ones passed."""

import fnmatch
import hashlib
import json
import os
import re
import shlex
import shutil
import tempfile
import time
from collections import defaultdict
from pathlib import Path

from linting.kinds import is_test
from linting.results import CannotCheck, Check, Excused, Findings, execute, in_parallel
from linting.units import Unit, units_of

TIDY = "clang-tidy-14"
C = (".c", ".h")
BUILD = "build/dev"  # compiles each source alone, with flags that clang understands
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "whitewater/tidy"

# Other presets or other projects compile the sources in these folders.
BUILT_ELSEWHERE = ("tests/benchmarks/", "tests/fuzz/", "tests/outside/", "tools/guests/",
                   "tools/live/")

# Most checks spend their time in the standard headers, so they run once on a unit of many files.
# The following ones run on each file alone, as do the compiler's warnings.
ALONE = (
    # It skips a function that it has followed from a caller, so a neighbor could hide a path.
    "clang-analyzer-*",
    # They read only the main file.
    "misc-unused-alias-decls", "misc-unused-using-decls", "readability-redundant-preprocessor",
    # They report that something is missing, which a neighbor could supply.
    "bugprone-forward-declaration-namespace", "misc-new-delete-overloads",
    # It would report the unit itself.
    "bugprone-suspicious-include",
)

# The code that these checks look at: a function body, and then the constructs in the order above.
FOR_ALONE = re.compile(r"[)\]][^;]*\{|namespace\s+\w+\s*=|\busing\s[^=;]*;|#\s*if"
                       r'|(class|struct|union)\s+\w+\s*;|operator\s*(new|delete)|\.c\w*"')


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


def settings_of(file: str) -> list[str]:
    candidates = (folder / ".clang-tidy" for folder in Path(file).parents)
    return [str(path) for path in candidates if path.exists()]


def cache_key(file: str, flags: list[str]) -> str:
    """Hashes all that the result depends on: program, settings, flags, and included files."""
    program = shutil.which(TIDY)
    if program is None:
        raise CannotCheck(f"{TIDY} is missing; run tools/setup --lint")
    rule = execute("clang-14", "-M", "-w", *flags, file)
    included = shlex.split(rule.replace("\\\n", " "))[1:]
    inputs = [program, os.path.relpath(__file__), *settings_of(file), *included]

    # Without the root's path, a clone in another place finds the same keys.
    key = hashlib.sha256(shlex.join(flags + inputs).replace(os.getcwd(), "").encode())
    for name in inputs:
        key.update(hashlib.sha256(Path(name).read_bytes()).digest())
    return key.hexdigest()


def run_tidy(file: str, flags: list[str], without: list[str], *options: str) -> None:
    """Runs the checks of the file's settings, except those that `without` names."""
    disabled = ",".join(f"-{name}" for name in without)
    output = execute(TIDY, "--quiet", f"--checks={disabled}", *options, file, "--", *flags)
    # If it can't read its settings, clang-tidy complains but still exits with 0.
    if re.sub(r"\d+ warnings? generated\.\n", "", output):
        raise Findings(output.rstrip())


def check_unit(unit: Unit, flags: list[str]) -> list[str]:
    """Runs the checks that aren't in ALONE on all files of the unit. Returns their names."""
    settings = execute(TIDY, "--dump-config", unit.files[0], "--")
    headers = re.findall(r"^HeaderFilterRegex: *'?(.*?)'?$", settings, re.MULTILINE)
    reported = [*filter(None, headers), *(f"/{re.escape(file)}$" for file in unit.files)]
    with tempfile.TemporaryDirectory() as folder:
        # The unit lies below copies of the settings. clang-tidy can't read all that it dumps.
        for name in settings_of(unit.files[0]):
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(name, Path(folder, name))
        source = str(Path(folder, settings_of(unit.files[0])[0]).with_name("unit.cpp"))
        Path(source).write_text(unit.text)
        run_tidy(source, [f"-I{os.getcwd()}", *flags, "-w"], list(ALONE),
                 f"--header-filter={'|'.join(reported)}")
        enabled = execute(TIDY, "--list-checks", source, "--").splitlines()[1:]
    return [name for name in map(str.strip, enabled)
            if name and not any(fnmatch.fnmatch(name, pattern) for pattern in ALONE)]


def plain_header_of(source: str) -> str | None:
    """Returns the header that the source compiles first, if ALONE can find nothing in it."""
    header = source.removesuffix(".cpp") + ".hpp"
    first = re.search(r"^\s*([^/\s].*)", Path(source).read_text(), re.MULTILINE)
    if not first or first[1] != f'#include "{header}"' or not os.path.exists(header):
        return None
    code = re.sub(r"^\s*//.*", "", Path(header).read_text(), flags=re.MULTILINE)
    return None if FOR_ALONE.search(code) else header


class ClangTidy:
    """Gives each file, also a header, the result that it would get alone."""

    def __init__(self, *more_flags: str) -> None:
        self.more_flags = more_flags
        self.flags = configure()
        self.done: dict[str, list[str]] = {}  # the checks that each file has passed in a unit
        self.headers: dict[str, str] = {}  # by source, the header that needs no run of its own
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

    def all_flags_of(self, file: str) -> list[str]:
        return [*self.flags_of(file), "-Wno-unknown-warning-option", *self.more_flags]

    def record_of(self, file: str) -> Path:
        """Returns the file in the cache that exists if this one has passed."""
        return CACHE / cache_key(file, self.all_flags_of(file))

    def check(self, file: str) -> None:
        passed = self.record_of(file)
        if passed.exists() or file in self.headers.values():
            return
        # C follows the names of whitewater.h, not those of our C++.
        without = ["readability-identifier-naming"] if file.endswith(C) else self.done.get(file, [])
        run_tidy(file, self.all_flags_of(file), without)
        CACHE.mkdir(parents=True, exist_ok=True)
        passed.touch()
        if file in self.headers:
            self.record_of(self.headers[file]).touch()

    def is_due(self, file: str) -> bool:
        try:
            return not self.record_of(file).exists()
        except (CannotCheck, Findings):
            return False  # check() reports it

    def try_unit(self, unit: Unit) -> None:
        """Notes what the unit's files have passed. If it fails, they keep all their checks."""
        try:
            passed = check_unit(unit, self.all_flags_of(unit.files[0]))
            self.done.update(dict.fromkeys(unit.files, passed))
        except Findings as findings:
            reason = re.search(r".*error: .*|$", str(findings))
            print(f"checking {len(unit.files)} files one by one, because together they fail:",
                  reason and reason[0], flush=True)

    def checks(self, files: list[str]) -> list[Check]:
        """Checks the files in units now, and returns what is left to do for each file."""
        alike: defaultdict[str, list[str]] = defaultdict(list)
        for file, is_due in zip(files, in_parallel(self.is_due, files)):
            if is_due:
                alike[shlex.join(self.flags_of(file) + settings_of(file))].append(file)
        units = [unit for group in alike.values() for unit in units_of(group, BUILD)]
        list(in_parallel(self.try_unit, sorted(units, key=lambda unit: -len(unit.files))))
        for source in (file for group in alike.values() for file in group if file.endswith(".cpp")):
            if (header := plain_header_of(source)) and header in self.done:
                self.headers[source] = header
        return [Check("clang-tidy", file, self.check) for file in files]

    def checks_within(self, seconds: int, files: list[str], new: list[str]) -> list[Check]:
        """Returns checks that stop starting after `seconds`. A new file that misses out fails."""
        def check_in_time(file: str) -> None:
            self.started = self.started or time.monotonic()
            if time.monotonic() - self.started >= seconds:
                raise (CannotCheck if file in new else Excused)(f"no time left after {seconds} s")
            self.check(file)

        return [Check("clang-tidy", file, check_in_time) for file in files]
