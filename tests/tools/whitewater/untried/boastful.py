"""The example Raft, which also declares the flags of its argument, but ignores their events."""
import sys
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[4] / "tools/guests/python"))
with mock.patch("pipe.serve"):  # raft.py is a program, whose last line would start it
    import pipe
    import raft

raft.Server.supports |= int(sys.argv[1])
pipe.serve("boastful", "1", raft.Server)
