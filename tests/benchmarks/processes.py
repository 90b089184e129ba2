"""Finds the processes that a benchmark has started."""
from pathlib import Path


def family(pid: str) -> list[Path]:
    """Returns the folders in /proc of a process and all its descendants."""
    process = Path("/proc", pid)
    children = " ".join(listing.read_text() for listing in process.glob("task/*/children")).split()
    return [process] + [folder for child in children for folder in family(child)]
