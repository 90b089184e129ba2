"""Finds the processes that a benchmark has started, and watches what they use."""
import contextlib
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path


def family(pid: str) -> list[Path]:
    """Returns the folders in /proc of a process and all its descendants."""
    process = Path("/proc", pid)
    children = " ".join(listing.read_text() for listing in process.glob("task/*/children")).split()
    return [process] + [folder for child in children for folder in family(child)]


def sample(pid: int, files: str) -> list[int]:
    """Returns the resident KiB and the descriptors of all processes, and the KiB of the files."""
    processes = family(str(pid))
    pages = sum(int((folder / "statm").read_text().split()[1]) for folder in processes)
    return [pages * os.sysconf("SC_PAGE_SIZE") // 1024,
            sum(len(os.listdir(folder / "fd")) for folder in processes),
            sum(file.stat().st_blocks for file in Path(files).rglob("*")) // 2]


def watch(command: Sequence[str | Path]) -> str:
    """Runs a command of Whitewater, and returns its peaks in words. It must pass."""
    peaks = [0, 0, 0]
    with tempfile.TemporaryDirectory(dir="/dev/shm") as files:
        run = subprocess.Popen(command, stdout=subprocess.DEVNULL,
                               env={**os.environ, "WHITEWATER_FILES": files})
        while run.poll() is None:
            with contextlib.suppress(OSError):  # a file or a process has just gone
                peaks = [max(pair) for pair in zip(peaks, sample(run.pid, files))]
            time.sleep(0.02)
        if run.returncode != 0 or os.listdir(files):
            sys.exit("the command has failed, or has left files behind")
    return f"at most {peaks[0]} KiB resident, {peaks[1]} descriptors, {peaks[2]} KiB of files"
