"""The Python service with bugs in what it tells its clients and its watcher.

usage: wrong.py CLASS
"""
import sys

import pipe
from library import raft
from service import Service


class AnswersEarly(Service):
    """It confirms a put before the log has it."""

    def request(self, id, request):
        if self.role == raft.LEADER and request["kind"] == "put":
            pipe.answer(id, pipe.DONE)
            id = 0
        super().request(id, request)


class ReadsLocally(Service):
    """It answers a get from its store, although another server may lead by now."""

    def request(self, id, request):
        value = self.store.state.values.get(request["key"])
        if self.role == raft.LEADER and request["kind"] == "get" and value:
            pipe.answer(id, pipe.DONE, value)
        else:
            super().request(id, request)


class RefusesInDoubt(Service):
    """It says "never happened" where it should say "unknown"."""

    abandoned = Service.dropped


class SkipsChanges(Service):
    """Its watcher never hears of the changes that arrive in a snapshot."""

    def restore(self, index, state):
        self.store.restore(index, state)
        self.watcher.next_revision = self.store.state.revision + 1


pipe.serve(sys.argv[1], "1", globals()[sys.argv[1]])
