"""What a reader of the manual has: a clean clone, a shell, and perhaps an installed Whitewater."""

import json
import os
import pathlib
import re
import shutil
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[3]
INSTALLED = "/usr/share/whitewater"

# The program finds its data beside itself, so a copy of it sees only the clone's files. Only the
# package for CMake leads to the real build, which has the libraries.
BUILD = """
    mkdir -p build/release/{tools,include,share/whitewater} && cp "$PROGRAM" build/release/tools &&
    cp raft/guest/whitewater.h build/release/include &&
    ln -sfn "${PROGRAM%/*}/cmake" build/release/tools/cmake &&
    ln -sf "$PWD"/{tools/{guests,docs},scenarios/{recipes,upstream}} \
        build/release/share/whitewater &&
    ln -sfn "$PWD/scenarios/library" build/release/share/whitewater/scenarios"""
INSTALL = """
    mkdir ~/installed && cp -rL tools/{guests,github} ~/installed &&
    export PATH="$PWD/build/release/tools:$PWD/tools/kits/go:$PATH" CPATH="$PWD/raft/guest" """
FORK = r"""
    go mod download \g<module>@\g<tag> &&
    cp -r --no-preserve=mode "$GOMODCACHE/\g<module>@\g<tag>" ~/origin &&
    (cd ~/origin && git init -qb main && git add . && git commit -qm \g<tag>) &&
    git clone -q ~/origin \g<folder>"""

DEMO = r"\./tools/demo"
# For each pattern of a command that can't run here: what takes its place, and what covers it.
STAND_INS = {
    DEMO: (BUILD, "manual/clean_clone runs it"),
    r"\./tools/test( --ci)?": ("true", "it runs this test"),
    r"\./tools/package": ("true", "outside/released_packages runs it"),
    r"(sudo )?apt(-get)? install \S*/whitewater_\*_amd64\.deb[\w -]*":
        ("true", "outside/packages unpacks the package, and uses it"),
    r"sudo apt install libgtest-dev librapidcheck-dev": ("true", "tools/setup installs them"),
    r"git clone --branch (?P<tag>v[\d.]+) https://(?P<module>\S+) (?P<folder>\S+)":
        (FORK, "no test reaches that host; Go's registry has the files of the same tag"),
}


def copy_tracked_files(clone: pathlib.Path) -> None:
    """Unlike `git clone`, this includes the changes that aren't committed yet."""
    names = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, encoding="utf-8")
    for name in names.split("\0")[:-1]:
        if os.path.lexists(ROOT / name):
            (clone / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, clone / name, follow_symlinks=False)


def go_environment() -> dict[str, str]:
    """Returns the variables with which Go keeps its caches and its registry in another home."""
    folder = subprocess.check_output([ROOT / "tools/dev/find-go"], encoding="utf-8").strip()
    places = subprocess.check_output(
        [f"{folder}/go", "env", "-json", "GOCACHE", "GOMODCACHE", "GOENV"])
    return {**json.loads(places), "PATH": f"{folder}:{os.environ['PATH']}"}


class Reader:
    """Runs commands, starting at the top of the clone. `cd` and `export` last, as in a terminal."""

    def __init__(self, home: pathlib.Path, program: pathlib.Path | None):
        """Without a program, the reader clones the last commit, and really builds it."""
        self.home = home
        self.clone = home / "whitewater"
        self.stand_ins = dict(STAND_INS)
        if program:
            copy_tracked_files(self.clone)
        else:
            subprocess.run(["git", "clone", "--quiet", ROOT, self.clone], check=True)
            del self.stand_ins[DEMO]
        (home / ".gitconfig").write_text("[user]\nname = reader\nemail = reader@example.com\n")
        # Hides an installed whitewater, which must not run in place of the one under test.
        (home / "bin").mkdir()
        (home / "bin/whitewater").symlink_to("/bin/false")
        inherited = {name: value for name, value in os.environ.items()
                     if not re.match("WHITEWATER|XDG_|GIT_|GITHUB_|LC_|CI$", name)}
        go = go_environment()
        self.environment = {**inherited, **go, "PATH": f"{home}/bin:{go['PATH']}",
                            "HOME": str(home), "PWD": str(self.clone), "LANG": "C.UTF-8",
                            "PROGRAM": str(program)}

    @property
    def folder(self) -> pathlib.Path:
        return pathlib.Path(self.environment["PWD"])

    def install(self) -> None:
        """Provides what the package does. outside/packages tests the real one."""
        code, output = self.run(f"{BUILD} && {INSTALL}")
        assert code == 0, output

    def stand_in_for(self, command: str) -> tuple[str, str] | None:
        """Returns what to run instead, and what covers the real command."""
        for pattern, (replacement, cover) in self.stand_ins.items():
            if found := re.fullmatch(pattern + "( +#.*)?", command):
                return found.expand(replacement), cover
        return None

    def run(self, command: str) -> tuple[int, str]:
        """Returns the exit code, and the standard output and error."""
        exported = self.home / "exported"
        script = command.replace(INSTALLED, f"{self.home}/installed")
        result = subprocess.run(
            ["bash", "-ac", f"trap 'env -0 > \"$1\"' EXIT\n{script}", "bash", exported],
            cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", check=False)
        pairs = exported.read_text(encoding="utf-8").split("\0")[:-1]
        self.environment = dict(pair.split("=", 1) for pair in pairs)
        return result.returncode, result.stdout
