"""Connects a Raft in Python to Whitewater. The manual's python.md is the guide.

An adapter derives a class from Server, and passes it to serve():

    import whitewater as ww

    class Adapter(ww.Server):
        def __init__(self, start): ...
        def receive(self, sender, data): ...
        def propose(self, id, command): ...
        def status(self): ...

    ww.serve(Adapter, ww.Raft("mine"))

Functions such as send() act for the server that is running. They take effect in the order of the
calls, and a crash can fall between any two. Servers, indexes, and terms count from 1. All times are
in seconds.

An exception is a failure if it leaves a method or a callback, ends a task that nobody awaits, or is
logged as an error. Logging a TimeoutError, ConnectionError, or CancelledError is harmless. A slip
in the adapter, such as a TypeError, instead ends with exit code 2, and names its line.

These are the rarer limits:

- Exceptions that gather() returns because of return_exceptions=True go unnoticed.
- time.time() and time.monotonic() read the same clock, so mixing them up goes unnoticed, too.
- Handlers for logging aren't called, because each line goes into the trace.
- The servers of a run share their globals, and each run begins with the values from the import.
- `python3 adapter.py` runs the imports twice, and `python3 -m whitewater adapter.py` only once.
"""
from ._actions import (answer, apply, apply_delay, call, connect, fail, formed, leave, observe,
                       refuse, report, restore, send, serve_read, state, take_snapshot, warn)
from ._description import Needs, Obeys, Quorum, Raft, Supports, paired_term
from ._disk import Disk, Entry, EntryKind, Save, Snapshot
from ._message import Message, MessageKind
from ._program import serve
from ._requests import Outcome, Request, RequestKind, Watch
from ._search import search
from ._server import Server
from ._start import Start
from ._status import Change, Members, Role, Status

__all__ = [
    "Change", "Disk", "Entry", "EntryKind", "Members", "Message", "MessageKind", "Needs", "Obeys",
    "Outcome", "Quorum", "Raft", "Request", "RequestKind", "Role", "Save", "Server", "Snapshot",
    "Start", "Status", "Supports", "Watch", "answer", "apply", "apply_delay", "call", "connect",
    "fail", "formed", "leave", "observe", "paired_term", "refuse", "report", "restore", "search",
    "send", "serve", "serve_read", "state", "take_snapshot", "warn",
]
