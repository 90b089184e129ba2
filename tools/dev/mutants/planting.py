"""Builds copies of programs that contain many mutants, of which a run selects one.

The weaver of planted bugs applies the changes. The commands come from an existing build, and only
the units with a mutant are compiled again.
"""

import concurrent.futures
import enum
import os
import shlex
import shutil
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]

# The macro renames `planted`, the variable by which a program selects one of its deliberate bugs.
# The mutants then have their own variable, so those bugs keep working beside them.
RENAMED = "-Dplanted=mutant"
FROM_ENVIRONMENT = """#include <cstdlib>
namespace whitewater::bugs {
int mutant = std::atoi(std::getenv("MUTANT"));
}
"""


class Selection(enum.Enum):
    """How a run selects its mutant."""

    SETTING = enum.auto()  # by the setting `mutation NAME`, in place of the built-in bugs
    ENVIRONMENT = enum.auto()  # by $MUTANT: the mutant's place in name order, from 1; 0: none


class Planter:
    """Plants mutants in programs of a build, which are paths such as "tools/whitewater"."""

    def __init__(self, build: Path, programs: list[str], selection: Selection) -> None:
        self.build = build
        self.programs = programs
        self.selection = selection
        self.scratch = build / "mutants"

    def copy_of(self, program: str) -> Path:
        return self.scratch / Path(program).name

    def plant(self, bug_files: dict[str, str]) -> str:
        """Builds the copies with these bug files, by name. Returns the compiler's errors."""
        copies = self.weave(bug_files)
        units = {program: self.units_with(copies, program) for program in self.programs}
        commands = {unit: command for program_units in units.values()
                    for unit, command in program_units.items()}
        selector = self.scratch / "planted_bugs.cpp"
        if self.selection is Selection.ENVIRONMENT:
            selector.write_text(FROM_ENVIRONMENT)
        commands[selector] = next(iter(commands.values()))
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            errors = "".join(pool.map(self.compile, commands, commands.values()))
        if not errors:
            for program in self.programs:
                self.link(program, [f"{source}.o" for source in (selector, *units[program])])
        return errors

    def weave(self, bug_files: dict[str, str]) -> dict[Path, Path]:
        """Returns the copy of each source that has a mutant."""
        shutil.rmtree(self.scratch, ignore_errors=True)
        self.scratch.mkdir()
        for name, text in bug_files.items():
            (self.scratch / f"{name}.bug").write_text(text)
        weaver = self.build / "scenarios/bugs/weave/weave"
        subprocess.run([weaver, ROOT, self.scratch, *self.scratch.glob("*.bug")], check=True)
        return {ROOT / copy.relative_to(self.scratch): copy
                for copy in self.scratch.glob("*/**/*.cpp")}

    def commands_for(self, program: str) -> list[str]:
        """Returns all commands that build the program. The last one links it."""
        return subprocess.check_output(["ninja", "-t", "commands", program], cwd=self.build,
                                       text=True).splitlines()

    def units_with(self, copies: dict[Path, Path], program: str) -> dict[Path, list[str]]:
        """Copies the program's units that have a mutant. Returns the command for each copy."""
        units = {}
        for command in self.commands_for(program):
            if " -c " not in command or "planted_bugs" in command:
                continue
            words = shlex.split(command)
            unit = self.build / words[words.index("-c") + 1]
            text = original = f'#include "{unit}"\n' if unit in copies else unit.read_text()
            for source, copy in copies.items():
                text = text.replace(f'#include "{source}"', f'#include "{copy}"')
            if text != original:
                mutated = self.scratch / f"{unit.parents[1].name}-{unit.name}"
                mutated.write_text(text)
                units[mutated] = words
        return units

    def compile(self, source: Path, command: list[str]) -> str:
        """Runs the compiler's `command` with `source` as its input. Returns the errors."""
        words = [*command, "-w"]
        for option, ending in ("-c", ""), ("-o", ".o"), ("-MF", ".d"):
            words[words.index(option) + 1] = f"{source}{ending}"
        if self.selection is Selection.ENVIRONMENT:
            words += [RENAMED, "-D_GLIBCXX_ASSERTIONS"]
        return subprocess.run(words, cwd=self.build, capture_output=True, text=True).stderr

    def link(self, program: str, objects: list[str]) -> None:
        words = shlex.split(self.commands_for(program)[-1].split("&&")[1])
        if self.selection is Selection.SETTING:
            words = [word for word in words if "planted_bugs" not in word]
        # These objects come before the libraries, so the linker takes their symbols from here.
        output = words.index("-o") + 1
        words[output:output + 1] = [str(self.copy_of(program)), *objects]
        subprocess.run(words, cwd=self.build, check=True)
