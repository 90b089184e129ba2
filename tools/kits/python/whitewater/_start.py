"""The settings and the disk that a server gets when it starts."""
from ._clock import Clock
from ._description import Raft, Supports
from ._disk import Disk
from ._pipe import Fields
from ._status import members_from


class Start:
    """A start of a server, for the first time or after a crash.

    id, peers: this server's ID, and a list of the other initial members.
    members: the initial configuration. It lacks a server that joins later.
    disk: all that the server has saved.
    incarnation: 1 for the first start, and one more after each crash.
    seed: for a generator that the kit doesn't seed, such as NumPy's.
    election_timeout_min, election_timeout_max, heartbeat_interval: in seconds.
    pre_vote, check_quorum, lease_reads: switches, for a library that supports them.
    drift_bound: how much the rates of two clocks may differ, as a fraction.
    batch, inflight, chunk, keep: the limits that Obeys names.
    options: the value of each of Raft.options.
    is_recorded: False if nobody will read what the server prints.
    """

    def __init__(self, fields: Fields, raft: Raft) -> None:
        number = fields.number
        self.id, self.incarnation, self.seed, now_us = number(), number(), number(), number()
        members = fields.pairs()
        self._ids, self.members = list(members), members_from(members)
        self.peers = [id for id in members if id != self.id]
        self.pre_vote, self.check_quorum = bool(number()), bool(number())
        shortest_ms = number()
        scale = raft.fixed_election_timeout * 1000 / shortest_ms or 1
        self._clock = Clock(self.seed, scale, raft.clock_step)
        self._clock.advance_to(now_us)
        self.election_timeout_min = self._clock.duration(1000 * shortest_ms)
        self.election_timeout_max = self._clock.duration(1000 * number())
        self.heartbeat_interval = self._clock.duration(1000 * number())
        self.disk = Disk(fields)
        self.keep, self.lease_reads, self.drift_bound = number(), bool(number()), number() / 1e6
        self.batch, self.inflight, self.chunk = number(), number(), number()
        self.disk._keys.update(fields.many(lambda: (fields.data().decode(), fields.data())))
        self.options = dict(zip(raft.options, fields.many(lambda: fields.data().decode())))
        self.is_recorded = bool(number())
        number()  # skips the chance of a thread switch: asyncio's callbacks have a fixed order
        stall_chance, self._longest_stall_us = number() / 1e6, number()
        self._stall_chance = stall_chance if Supports.THREADS in raft.supports else 0
