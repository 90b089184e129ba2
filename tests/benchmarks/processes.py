"""Finds the processes that a benchmark has started."""
from pathlib import Path


def family(pid: str) -> list[Path]:
    """Returns the folders in /proc of a process and all its descendants."""
    process = Path("/proc", pid)
    children = " ".join(each.read_text() for each in process.glob("task/*/children")).split()
    return [process] + [each for child in children for each in family(child)]
