"""A Raft for one server, which uses the parts of the kit that the examples don't.

usage: solo.py Solo|Service
"""
import asyncio
import pickle
import sys

import whitewater as ww
from whitewater import RequestKind, Supports


class Solo(ww.Server):
    """Saves in the background, serves reads, and takes snapshots in three ways."""

    supports = Supports.READS | Supports.SNAPSHOTS | Supports.SHUTDOWN | Supports.LATE_APPLYING
    requests = RequestKind(0)

    def __init__(self, start):
        self.start, self.disk = start, start.disk
        self.committed = self.applied = self.disk.snapshot.index if self.disk.snapshot else 0
        self.indexes = {}
        print("found", self.contents())
        self.disk.save(term=self.disk.term + 1, voted_for=start.id)
        ww.report(self.status())
        self.first_save = self.append(ww.Entry(self.disk.term, kind=ww.EntryKind.NOOP, tag=7))

    def contents(self):
        disk = self.disk
        return hash(repr((disk.term, disk.voted_for, disk.first_index, disk.entries(),
                          disk.snapshot, sorted(disk.keys.items()))))

    def status(self):
        return ww.Status(role=ww.Role.LEADER, term=self.disk.term, leader=self.start.id,
                         commit_index=self.committed, applied_index=self.applied,
                         members=self.start.members)

    def append(self, entry):
        index = self.disk.last_index + 1
        save = self.disk.save(first_index=index, entries=[entry], wait=False,
                              keys={str(index): b"last", str(index - 1): b""})
        assert not save.is_durable
        self.indexes[save] = index
        return save

    def propose(self, id, command):
        self.append(ww.Entry(self.disk.term, command))

    async def saved(self, save):
        index = self.committed = self.indexes.pop(save)
        if ww.apply_delay():
            print("delay", ww.apply_delay())
            await asyncio.sleep(ww.apply_delay())
        for entry in self.disk.entries(self.applied + 1, index + 1):
            self.applied += 1
            if entry.kind is ww.EntryKind.COMMAND:
                self.apply(entry.data)

    def apply(self, command):
        ww.apply(self.applied, command)

    async def read(self, id):
        await self.first_save
        await asyncio.sleep(0)
        ww.serve_read(id, self.committed)

    def snapshot_taken(self, index, state):
        way = self.start.options["snapshots"]
        if way == "asked":
            index, state = self.applied, ww.state(self.applied)
        snapshot = ww.Snapshot(index, self.disk.term_at(index), state, b"mine")
        members = ww.Members([1], [3], [2]) if way == "joint" else self.start.members
        self.disk.save(snapshot=snapshot, keeps_log=way == "apart", snapshot_members=members)
        self.disk.save(compact_index=index - 2)
        print("kept", index + 1 - self.disk.first_index)

    def operate(self, name, random):
        ww.warn(f"did {name}")

    def shut_down(self):
        print("left", self.contents())
        ww.leave()


class Changeable(Solo):
    """Declares membership changes, so its snapshots must have members."""

    supports = Solo.supports | Supports.MEMBERSHIP

    def change_members(self, *request):
        pass


class ForgetsMembers(Changeable):
    """BROKEN. Its snapshots have no members."""

    def snapshot_taken(self, index, state):
        self.disk.save(snapshot=ww.Snapshot(index, self.disk.term_at(index), state, b"mine"))


class Service(Solo):
    """Has its own state."""

    supports = Solo.supports | Supports.OWN_STATE
    requests = RequestKind.GET | RequestKind.PUT | RequestKind.CAS

    def __init__(self, start):
        super().__init__(start)
        state = self.disk.snapshot and pickle.loads(self.disk.snapshot.state)
        self.values, self.revision = state or ({}, 0)
        self.watch = ww.Watch(1, self.revision + 1)

    def request(self, id, request):
        self.propose(id, pickle.dumps((self.start.incarnation, id, request)))

    def apply(self, command):
        incarnation, id, request = pickle.loads(command)
        old = self.values.get(request.key)
        matches = {RequestKind.GET: old is not None, RequestKind.PUT: True,
                   RequestKind.CAS: old == request.expected}[request.kind]
        if matches and request.kind is not RequestKind.GET:
            self.values[request.key] = request.value
            self.revision += 1
            ww.observe("revision", self.revision, request.value, self.watch)
            ww.observe("revision", self.revision, None, self.watch)
        if incarnation == self.start.incarnation:
            outcome = ww.Outcome.DONE if matches else ww.Outcome.NO_MATCH
            ww.answer(id, outcome, old or b"", self.applied)

    def snapshot_taken(self, index, state):
        super().snapshot_taken(self.applied, pickle.dumps((self.values, self.revision)))


server = globals()[sys.argv[1]]
ww.serve(server, ww.Raft(
    "solo", supports=server.supports, options={"snapshots": ["plain", "apart", "asked", "joint"]},
    requests=server.requests, operations=["sweep"],
    bootstrap_entry=lambda members: ww.Entry(1, bytes(members), ww.EntryKind.CONFIGURATION)))
