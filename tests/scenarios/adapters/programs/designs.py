"""The Python example as servers that join each other, and with transports that retransmit.

usage: designs.py CLASS
"""
import json
import sys
from unittest import mock

import pipe

with mock.patch("pipe.serve"):
    from raft import ACCEPTED, APPEND_ENTRIES_REPLY, COMMAND, LEADER, Server

CONFIGURATION, DONE, NO_MATCH = 2, 1, 2
MEMBERSHIP, FILES, HIDDEN_LOG, FORMS_CLUSTER, RETRANSMITS = 8, 1 << 22, 1 << 25, 1 << 27, 1 << 28
ONE_LOG = 1 << 10  # for `needs`
DISKS = {}  # by server; the harness keeps none for a whole server


class Joins(Server):
    """Correct. A whole server: n1 bootstraps alone, and adds another server each second."""

    supports = Server.supports | pipe.OWN_STATE | HIDDEN_LOG | FILES | MEMBERSHIP | FORMS_CLUSTER
    requests, operations = ("get", "put"), ()

    def __init__(self, start):
        pipe.save = pipe.apply = lambda *arguments: None
        super().__init__(start)
        self.wanted, self.table, self.waiting = self.members, {}, {}
        if start.incarnation > 1:
            self.term, self.voted_for, self.log = DISKS[self.id]

    def status(self):
        DISKS[self.id] = self.term, self.voted_for, self.log
        self.follow_log()
        if self.members == self.wanted and self.settings.incarnation == 1:
            self.say_formed()
        return (*super().status()[:6], [], [], [(id, 1) for id in self.members])

    def say_formed(self):
        pipe.write("I")

    def follow_log(self):
        changes = [json.loads(data) for _, kind, _, data in self.log if kind == CONFIGURATION]
        self.members = changes[-1] if changes else [1]
        self.peers = [id for id in self.members if id != self.id]

    def tick(self):
        count = len(self.members)
        if self.id not in self.members:
            return self.become(self.role)
        is_free = self.role == LEADER and self.commit_index == len(self.log)
        if is_free and count < len(self.wanted) and self.now > count * 1000000:
            self.add(self.wanted[count])
        super().tick()

    def add(self, id):
        self.next_index[id], self.match_index[id] = 1, 0
        self.members, self.peers = [*self.members, id], [*self.peers, id]
        self.append(CONFIGURATION, json.dumps(self.members))

    def request(self, id, request):
        if self.role != LEADER:
            return pipe.refuse(id, self.leader)
        self.waiting[len(self.log) + 1, self.term] = id
        self.append(COMMAND, json.dumps(request))

    def commit(self, index):
        first = self.applied_index + 1
        super().commit(index)
        for entry_index in range(first, self.applied_index + 1):
            term, kind, _, data = self.log[entry_index - 1]
            request = json.loads(data) if kind == COMMAND else {}
            if request.get("kind") == "put":
                self.table[request["key"]] = request["value"]
            if id := self.waiting.pop((entry_index, term), 0):
                value = self.table.get(request["key"])
                pipe.answer(id, NO_MATCH if value is None else DONE, value or "")


class JoinsInSilence(Joins):
    """Correct, but its adapter doesn't say that the cluster has to form."""

    supports = Joins.supports & ~FORMS_CLUSTER & ~MEMBERSHIP

    def say_formed(self):
        pass


class JoinsUndeclared(Joins):
    """Wrong. It calls formed() without the flag."""

    supports = Joins.supports & ~FORMS_CLUSTER


class ForgetsTheLast(Joins):
    """BROKEN. n3 is never added."""

    def add(self, id):
        if id != 3:
            super().add(id)


def acknowledge(peer, term, index, is_retransmission, after_save=0):
    data = json.dumps(dict(kind=APPEND_ENTRIES_REPLY, accepted=ACCEPTED, term=term, index=index))
    pipe.write("M", peer, APPEND_ENTRIES_REPLY, ACCEPTED, data, term, index, after_save, "",
               (0,) * 7, is_retransmission)


class Repeats(Server):
    """Correct. Its transport repeats an acknowledgement when the server has a new leader's log."""

    supports, mark, last = Server.supports | RETRANSMITS, 1, None

    def accept(self, m):
        super().accept(m)
        if self.last and self.last[1] < m.term:
            acknowledge(*self.last, self.mark)
        self.last = self.leader, m.term, m.index


class RepeatsUnmarked(Repeats):
    """Correct, but each copy is judged as a new promise."""

    mark = 0


class RepeatsUndeclared(Repeats):
    """Wrong. It marks messages without the flag."""

    supports = Server.supports


class Hurries(Repeats):
    """BROKEN. It acknowledges before it saves, and then repeats that."""

    marks = 0, 1

    def accept(self, m):
        for mark in self.marks if m.entries else ():
            acknowledge(self.leader, m.term, m.index, mark)
        Server.accept(self, m)


class HurriesInDisguise(Hurries):
    """BROKEN. It calls its early acknowledgement a retransmission."""

    marks = (1,)


class Overtakes(Repeats):
    """Correct. Its acknowledgement waits for a save, and its transport repeats that at once."""

    needs = Repeats.needs | ONE_LOG  # so the blocking save makes the first one durable, too
    saves = 0

    def accept(self, m):
        def save(term, voted_for, first_index, entries):
            self.saves += 1
            pipe.write("S", voted_for, term, self.saves, first_index, list(map(tuple, entries)))
            acknowledge(self.leader, m.term, m.index, 0, after_save=self.saves)
            acknowledge(self.leader, m.term, m.index, 1)
            pipe.save_keys(term, voted_for, {})  # blocks

        with mock.patch("pipe.save", save):
            Server.accept(self, m)


pipe.serve(sys.argv[1], "1", globals()[sys.argv[1]])
