"""Runs gofmt and go vet. Each package is vetted once, as `whitewater-go` would build it."""

import functools
import os
import re
import tempfile
import threading
from pathlib import Path

from linting.results import CannotCheck, Excused, Findings, execute

MODULE = "tools/guests/go"
STANDARD = f"{MODULE}/internal/builder/_std"  # the files that the overlay adds to Go's library
ONE_AT_A_TIME = threading.Lock()  # go uses all processors, and the packages share their imports


@functools.cache
def folder_of_go() -> str:
    try:
        return execute("tools/dev/find-go").strip()
    except Findings as reason:
        raise CannotCheck(reason) from reason


def go(folder: str, program: str, *arguments: str) -> str:
    """Runs a program in `folder`. It finds our module and, outside a module, Debian's packages."""
    ours = os.path.abspath(MODULE)
    places = [Path(folder), *Path(folder).parents]
    modules = [os.path.abspath(place) for place in places if (place / "go.mod").exists()]
    with tempfile.TemporaryDirectory() as scratch:
        if modules:
            uses = "".join(f'use "{module}"\n' for module in sorted({modules[0], ours}))
            Path(scratch, "go.work").write_text(f"go 1.25\n{uses}")
            settings = ["GO111MODULE=on", f"GOWORK={scratch}/go.work"]
        else:
            Path(scratch, "src").mkdir()
            Path(scratch, "src/whitewater").symlink_to(ours)
            settings = ["GO111MODULE=off", f"GOPATH={scratch}:/usr/share/gocode"]
        return execute("env", f"PATH={folder_of_go()}:{os.environ['PATH']}", "GOTOOLCHAIN=local",
                       *settings, program, *arguments, folder=folder)


@functools.cache
def complaints_of_vet(folder: str, *packages: str) -> str:
    try:
        go(folder, os.path.abspath(f"{MODULE}/whitewater-go"), "vet", *packages)
    except Findings as findings:
        return str(findings)
    return ""


def complaints_about_standard() -> str:
    """Vets the packages of Go that get files from us. Go's own files may use unsafe pointers."""
    folders = {file.parent.relative_to(STANDARD) for file in Path(STANDARD).rglob("*.go")}
    complaints = complaints_of_vet(MODULE, "./sim", *sorted(map(str, folders)))
    return re.sub(r"^(#.*|(?!.*_std/).*: possible misuse of unsafe\.Pointer)$", "", complaints,
                  flags=re.MULTILINE).strip()


@functools.cache
def files_of_package(folder: str) -> list[str]:
    lists = "{{.GoFiles}} {{.CgoFiles}} {{.TestGoFiles}} {{.XTestGoFiles}}"
    listed = go(folder, "go", "list", "-e", "-tags=whitewater,whitewater_runtime", "-f", lists)
    return re.split(r"[][\s]+", listed)


def gofmt(file: str) -> None:
    if difference := execute(f"{folder_of_go()}/gofmt", "-d", file):
        raise Findings(difference)


def go_vet(file: str) -> None:
    """Fails for each file of a package that has findings."""
    folder, name = os.path.split(file)
    is_standard = file.startswith(f"{STANDARD}/")
    with ONE_AT_A_TIME:
        if name not in files_of_package(folder):
            if is_standard and re.fullmatch(r"whitewater_go\d+\.go", name):
                raise Excused("it is for another version of Go")
            raise CannotCheck("its name or a build constraint leaves it out of the package")
        complaints = complaints_about_standard() if is_standard else complaints_of_vet(folder)
    if complaints:
        raise Findings(complaints)
