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
