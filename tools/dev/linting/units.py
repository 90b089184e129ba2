"""Divides C++ files into units, which clang-tidy can read as one file."""

import re
import tempfile
from dataclasses import dataclass
from pathlib import Path

from linting.results import execute

UNITE = "tools/dev/unite/whitewater_unite"
MOST_FILES = 30  # Larger units save little more, and a finding makes us check each file again.


@dataclass(frozen=True)
class Unit:
    files: list[str]
    text: str  # of a source that includes them all


def unit_of_headers(headers: list[str]) -> Unit:
    return Unit(headers, "".join(f'#include "{header}"\n' for header in headers))


def units_of_sources(sources: list[str], build: str) -> list[Unit]:
    """Keeps two sources apart if a name could change its meaning, as the release build does."""
    execute("tools/dev/build", Path(build).name, Path(UNITE).name)
    with tempfile.TemporaryDirectory() as folder:
        execute(f"{build}/{UNITE}", f"{folder}/unit", str(len(sources)), *sources)
        texts = [path.read_text() for path in Path(folder).glob("*.cpp")]
    return [Unit(re.findall(r'^#include "(.*\.cpp)"', text, re.MULTILINE), text) for text in texts]


def units_of(files: list[str], build: str) -> list[Unit]:
    """Returns units of at least two files. REQUIRES: the files have equal flags and settings."""
    units: list[Unit] = []
    for headers in parts_of([file for file in sorted(files) if file.endswith(".hpp")]):
        units.append(unit_of_headers(headers))
    for sources in parts_of([file for file in sorted(files) if file.endswith(".cpp")]):
        units += units_of_sources(sources, build)
    return [unit for unit in units if len(unit.files) > 1]


def parts_of(files: list[str]) -> list[list[str]]:
    """Cuts the list into parts of about equal length. Returns no part for a single file."""
    count = -(-len(files) // MOST_FILES) if len(files) > 1 else 0
    return [files[len(files) * i // count:len(files) * (i + 1) // count] for i in range(count)]
