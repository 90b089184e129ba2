"""Connects a Raft in Python to Whitewater. The manual's python.md is the guide.

An adapter derives a class from Server, and passes it to serve(). This is a whole adapter, for a
cluster of one server:

    import whitewater as ww

    class Alone(ww.Server):
        def __init__(self, start):
            self.disk = start.disk
            self.disk.save(term=self.disk.term + 1, voted_for=start.id)
            for index, entry in enumerate(self.disk.entries(), 1):
                ww.apply(index, entry.data)

        def propose(self, id, command):
            index = self.disk.last_index + 1
            self.disk.save(first_index=index, entries=[ww.Entry(self.disk.term, command)])
            ww.apply(index, command)

        def status(self):
            return ww.Status(role=ww.Role.LEADER, term=self.disk.term,
                             commit_index=self.disk.last_index)

    if __name__ == "__main__":
        ww.serve(Alone, ww.Raft("alone"))

Each start of a server gets a new object, and only its disk survives a crash. With more servers, an
adapter also calls send(), and defines receive() and tick().

Functions such as send() act for the server that is running. They take effect in the order of the
calls, and a crash can fall between any two. Servers, indexes, and terms count from 1. All times are
in seconds.

An exception is a failure if it leaves a method or a callback, ends a task that nobody awaits, or is
logged as an error. Logging a TimeoutError, ConnectionError, or CancelledError is harmless. A
mistake in the adapter, such as a TypeError, instead ends with exit code 2, and names its line.

These are the rarer limits:

- Exceptions that gather() returns because of return_exceptions=True go unnoticed.
- time.time() and time.monotonic() read the same clock, so mixing them up goes unnoticed, too.
- The IDs of the process and its thread are simulated, so /proc and C extensions don't know them.
- Handlers for logging aren't called, because each line goes into the trace.
- The servers of a run share their globals, and each run begins with the values from the import.
- `python3 adapter.py` runs the imports twice, and `python3 -m whitewater adapter.py` only once.
"""
# The kit has six layers. A module imports only from those that this list names before it.
#
# 1. Frames and mistakes: _pipe, _mistakes, _checked, _exceptions.
# 2. The types that an adapter sees: _clock, _requests, _status, _disk, _message, _description,
#    _start, _server.
# 3. One start of a server: _loop, _invoker, _connection, _network, _node.
# 4. The server that is running, the events that it gets, and its actions: _running, _events,
#    _actions.
# 5. Replacements for parts of Python: _patches, _guards, _output, _watchdog.
# 6. The entry points: _program for serve(), and _search for search().
import sys

if sys.version_info < (3, 15):  # the modules below would fail with a syntax error
    raise ImportError(f"the kit of Whitewater needs Python 3.15 or later, but {sys.executable} is "
                      f"{sys.version.split()[0]}")

from ._actions import (answer, apply, apply_delay, call, connect, fail, formed, leave, observe,
                       refuse, report, restore, restore_fails, send, serve_read, snapshot_fails,
                       state, take_snapshot, warn)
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
    "fail", "formed", "leave", "observe", "paired_term", "refuse", "report", "restore",
    "restore_fails", "search", "send", "serve", "serve_read", "snapshot_fails", "state",
    "take_snapshot", "warn",
]
