"""Turns raft.py into a library for applications: it adds snapshots, and results of proposals.

This file stands for the Raft library that you use. service.py is an application on top of it.
"""
from abc import ABC, abstractmethod
from collections import deque
from types import SimpleNamespace as Fields
from typing import NamedTuple
from unittest import mock

import pipe

with mock.patch("pipe.serve"):  # raft.py is a program, whose last line would start it
    import raft

SNAPSHOTS = 32
INSTALL_SNAPSHOT, INSTALL_SNAPSHOT_REPLY = 7, 8


class Proposal(NamedTuple):
    id: int
    entry: tuple[int, int]  # term, index


class Committed(NamedTuple):
    log_index: int
    command: str
    id: int  # the ID from propose(), or 0 unless this server proposed it since its last start


class Node(raft.Server, ABC):
    """A server whose state machine, a subclass, is durable by itself."""

    supports = raft.Server.supports | SNAPSHOTS
    now: int  # by this server's clock, in microseconds

    def __init__(self, start: Fields, applied_index: int) -> None:
        """Starts a server whose state machine already holds the log up to `applied_index`."""
        super().__init__(start)
        self.proposals: deque[Proposal] = deque()
        self.commit_index = self.applied_index = applied_index
        self.adopt(start.snapshot, start.entries)

    # The methods that the application supplies

    @abstractmethod
    def apply(self, batch: list[Committed]) -> None:
        """Applies one or more commands."""

    @abstractmethod
    def snapshot(self) -> str:
        """Returns the state after all commands so far."""

    @abstractmethod
    def restore(self, index: int, state: str) -> None:
        """Replaces the state by what snapshot() has returned on some server."""

    @abstractmethod
    def dropped(self, id: int) -> None:
        """Learns that a proposal will never be committed."""

    @abstractmethod
    def abandoned(self, id: int) -> None:
        """Learns that this server can no longer tell what becomes of a proposal."""

    # Proposals

    def propose(self, id: int, command: str) -> None:
        """Proposes a command. A nonzero `id` later reaches apply(), dropped(), or abandoned()."""
        if self.role == raft.LEADER:
            if id:
                self.proposals.append(Proposal(id, (self.term, len(self.log) + 1)))
            self.append(raft.COMMAND, command)
        elif id:
            self.dropped(id)

    def commit(self, index: int) -> None:
        self.commit_index = max(self.commit_index, index)
        batch = []
        while self.applied_index < self.commit_index:
            term, kind, _, command = self.log[self.applied_index]
            self.applied_index += 1
            id = self.settle_proposals((term, self.applied_index))
            if kind == raft.COMMAND:
                batch.append(Committed(self.applied_index, command, id))
        if batch:
            self.apply(batch)

    def settle_proposals(self, committed: tuple[int, int]) -> int:
        """Returns the ID of the proposal for this entry, or 0. Drops those of earlier terms.

        Dropping one any sooner would be wrong. n1 proposes entry 5 in term 2, and sends it only to
        n2. n3 wins term 3, and overwrites it on n1. But n2 may still win term 4, and commit it.
        """
        while self.proposals and self.proposals[0].entry <= committed:
            proposal = self.proposals.popleft()
            if proposal.entry == committed:
                return proposal.id
            self.dropped(proposal.id)
        return 0

    # Snapshots

    def take_snapshot(self) -> None:
        if self.applied_index > self.snapshot_index:
            self.compact_log(self.applied_index, self.term_at(self.applied_index), self.snapshot())

    def compact_log(self, index: int, term: int, state: str) -> None:
        snapshot = (index, term, state, "")
        pipe.save_snapshot(self.term, self.voted_for, snapshot)
        self.adopt(snapshot, self.log[index:] if self.term_at(index) == term else [])

    def adopt(self, snapshot: pipe.Snapshot, later_entries: list[pipe.Entry]) -> None:
        """Makes the log begin after a saved snapshot, and restores it if the state is older."""
        index, term, state, _ = snapshot
        self.snapshot_index, self.snapshot_state = index, state
        # raft.py finds an entry by its place in the list, so blanks stand for the compacted ones.
        self.log = [(term, raft.NOOP, 0, "")] * index + later_entries
        if index > self.applied_index:
            self.commit_index = self.applied_index = index
            self.restore(index, state)
            while self.proposals:  # a snapshot doesn't say which commands went into it
                self.abandoned(self.proposals.popleft().id)

    def send_entries(self, peer: int) -> None:
        if self.next_index[peer] > self.snapshot_index:
            return super().send_entries(peer)
        pipe.send(peer, INSTALL_SNAPSHOT, term=self.term, index=self.snapshot_index,
                  last_term=self.term_at(self.snapshot_index), state=self.snapshot_state)
        self.next_index[peer] = self.snapshot_index + 1

    def receive(self, peer: int, m: Fields) -> None:
        super().receive(peer, m)  # this adopts a newer term from any kind of message
        if m.kind == INSTALL_SNAPSHOT:
            self.install_snapshot(peer, m)
        elif m.term == self.term and m.kind == INSTALL_SNAPSHOT_REPLY and self.role == raft.LEADER:
            self.update_progress(peer, m)

    def install_snapshot(self, peer: int, m: Fields) -> None:
        if m.term < self.term:
            return pipe.send(peer, INSTALL_SNAPSHOT_REPLY, raft.REJECTED, term=self.term, index=0)
        self.become(raft.FOLLOWER, leader=peer)
        if m.index > self.commit_index:
            self.compact_log(m.index, m.last_term, m.state)
        pipe.send(peer, INSTALL_SNAPSHOT_REPLY, raft.ACCEPTED, term=self.term, index=m.index)

    def answer_leader(self, peer: int, m: Fields) -> None:
        if m.prev_index < self.snapshot_index:  # compacted entries are committed, so they match
            m.entries = m.entries[self.snapshot_index - m.prev_index:]
            m.prev_index, m.prev_term = self.snapshot_index, self.term_at(self.snapshot_index)
        super().answer_leader(peer, m)
