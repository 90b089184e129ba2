"""Lets pytest search for bugs in the Raft."""
import whitewater


def test_whitewater_finds_no_new_bug() -> None:
    whitewater.search("adapter.py")
