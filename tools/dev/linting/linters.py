"""The linters and type checkers of the languages other than C and C++."""

import filecmp
import functools
import os
import shutil
from collections.abc import Callable

from linting.go import go_vet, gofmt
from linting.kinds import is_test, language_of
from linting.results import CannotCheck, Check, execute

PAGE = "tools/replay"  # has the project's only package.json and tsconfig.json


def install_npm_packages() -> None:
    """Installs them unless they are up to date. The tests of the page use the same stamp."""
    lock, stamp = f"{PAGE}/package-lock.json", f"{PAGE}/node_modules/.installed"
    if not (os.path.exists(stamp) and filecmp.cmp(lock, stamp)):
        execute("npm", "ci", "--loglevel=error", folder=PAGE)
        shutil.copy(lock, stamp)


def biome(file: str) -> None:
    execute(f"{PAGE}/node_modules/.bin/biome", "lint", "--error-on-warnings", "--colors=off", file)


def tsc(_config: str) -> None:
    execute("node_modules/.bin/tsc", "--checkJs", folder=PAGE)


@functools.cache
def files_of_tsc() -> list[str]:
    listed = execute("node_modules/.bin/tsc", "--checkJs", "--listFilesOnly", folder=PAGE)
    return [os.path.relpath(os.path.realpath(file)) for file in listed.splitlines()]


def seen_by_tsc(file: str) -> None:
    if file not in files_of_tsc():
        raise CannotCheck(f"{PAGE}/tsconfig.json doesn't include it")


def flake8(file: str) -> None:
    execute("flake8", "--max-line-length=100", file)


def mypy(file: str) -> None:
    """Checks the file without those that it imports: they are exempt or get their own run."""
    folder, name = os.path.split(os.path.abspath(file))  # a script imports from its folder
    execute("mypy", "--strict", "--follow-imports=silent", "--show-absolute-path",
            f"--cache-dir={os.getcwd()}/build/mypy", name, folder=folder)


def shellcheck(file: str) -> None:
    execute("shellcheck", "--external-sources", "--source-path=SCRIPTDIR", "--format=gcc", file)


def unclaimed(_file: str) -> None:
    raise CannotCheck("no linter claims this kind of file; see tools/dev/linting/kinds.py")


Linters = dict[str, Callable[[str], None]]

LINTERS: dict[str | None, Linters] = {
    "TypeScript": {"biome": biome},
    "CSS": {"biome": biome},
    "Python": {"flake8": flake8},
    "Go": {"gofmt": gofmt, "go vet": go_vet},
    "shell": {"shellcheck": shellcheck},
    None: {"unknown kind": unclaimed},
}

# Tests need no type annotations. In C++ and Go, the linter checks the types, too.
TYPE_CHECKERS: dict[str | None, Linters] = {
    "TypeScript": {"tsc": seen_by_tsc},
    "Python": {"mypy": mypy},
}


def checks_of(file: str) -> list[Check]:
    language = language_of(file)
    linters = LINTERS[language] | ({} if is_test(file) else TYPE_CHECKERS.get(language, {}))
    return [Check(name, file, run) for name, run in linters.items()]


def type_check_of_page() -> Check:
    """Returns the check of all that tsconfig.json includes, old or new."""
    return Check("tsc", f"{PAGE}/tsconfig.json", tsc)
