"""A small Raft: elections and log replication, as in Figure 2 of the Raft paper.

It is an example for the pipe protocol. pipe.py passes the events on and writes the actions.
"""
import random
from types import SimpleNamespace as Fields

import pipe

FOLLOWER, CANDIDATE, LEADER = 1, 3, 4
COMMAND, NOOP = 0, 1
REQUEST_VOTE, REQUEST_VOTE_REPLY, APPEND_ENTRIES, APPEND_ENTRIES_REPLY = 1, 2, 5, 6
ACCEPTED, REJECTED = 1, 2
NEVER_PRE_VOTE, NEVER_CHECK_QUORUM, BATCH = 2048, 8192, 1


class Server:
    supports, needs, obeys = NEVER_PRE_VOTE | NEVER_CHECK_QUORUM, 0, BATCH

    def __init__(self, start: Fields) -> None:
        self.id, self.settings, self.now = start.id, start, start.now
        self.members = [member.id for member in start.members]
        self.peers = [id for id in self.members if id != self.id]
        self.random = random.Random(start.seed)
        self.term, self.voted_for = start.term, start.voted_for
        self.log: list[pipe.Entry] = start.entries
        self.commit_index = self.applied_index = 0
        self.become(FOLLOWER)

    def status(self) -> tuple[object, ...]:
        match_index = [self.match_index[id] for id in self.members] if self.role == LEADER else []
        votes = [int(id in self.votes) for id in self.members] if self.role == CANDIDATE else []
        return (self.role, self.leader, self.term, self.commit_index, self.applied_index,
                self.next_tick, match_index, votes)

    def receive(self, peer: int, m: Fields) -> None:
        if m.term > self.term:
            self.term, self.voted_for, self.leader = m.term, 0, 0
            pipe.save(self.term, self.voted_for)
            if self.role != FOLLOWER:  # a candidate that can't win must not delay the others
                self.become(FOLLOWER)
        if m.kind == REQUEST_VOTE:
            self.answer_candidate(peer, m)
        elif m.kind == APPEND_ENTRIES:
            self.answer_leader(peer, m)
        elif m.term == self.term and m.kind == REQUEST_VOTE_REPLY and self.role == CANDIDATE:
            self.count_vote(peer, m)
        elif m.term == self.term and m.kind == APPEND_ENTRIES_REPLY and self.role == LEADER:
            self.update_progress(peer, m)

    # Elections

    def become(self, role: int, leader: int = 0) -> None:
        self.role, self.leader = role, leader
        shortest, longest = self.settings.election_timeout_min, self.settings.election_timeout_max
        self.next_tick = self.now + self.random.randint(1000 * shortest, 1000 * longest)

    def tick(self) -> None:
        if self.role == LEADER:
            return self.replicate()
        self.become(CANDIDATE)
        self.term, self.voted_for, self.votes = self.term + 1, self.id, {self.id}
        pipe.save(self.term, self.voted_for)
        for peer in self.peers:
            pipe.send(peer, REQUEST_VOTE, term=self.term, index=len(self.log),
                      last_term=self.term_at(len(self.log)))
        self.become_leader_with_majority()

    def answer_candidate(self, peer: int, m: Fields) -> None:
        up_to_date = (m.last_term, m.index) >= (self.term_at(len(self.log)), len(self.log))
        granted = m.term == self.term and up_to_date and self.voted_for in (0, peer)
        if granted:
            self.voted_for = peer
            pipe.save(self.term, self.voted_for)
            self.become(FOLLOWER)
        pipe.send(peer, REQUEST_VOTE_REPLY, ACCEPTED if granted else REJECTED, term=self.term)

    def count_vote(self, peer: int, m: Fields) -> None:
        if m.accepted == ACCEPTED:
            self.votes.add(peer)
            self.become_leader_with_majority()

    def become_leader_with_majority(self) -> None:
        if 2 * len(self.votes) > len(self.members):
            self.become(LEADER, leader=self.id)
            self.next_index = {peer: len(self.log) + 1 for peer in self.peers}
            self.match_index = {id: 0 for id in self.members}
            self.append(NOOP, "")  # a leader may only commit entries of its own term

    # The log, whose first entry has index 1

    def term_at(self, index: int) -> int:
        return self.log[index - 1][0] if 1 <= index <= len(self.log) else 0

    def propose(self, id: int, command: str) -> None:
        if self.role == LEADER:
            self.append(COMMAND, command)
        else:
            pipe.refuse(id, self.leader)

    def append(self, kind: int, data: str) -> None:
        self.log.append((self.term, kind, 0, data))
        pipe.save(self.term, self.voted_for, len(self.log), self.log[-1:])
        self.match_index[self.id] = len(self.log)
        self.replicate()
        self.advance_commit_index()

    def replicate(self) -> None:
        self.next_tick = self.now + 1000 * self.settings.heartbeat_interval
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer: int) -> None:
        previous = min(self.next_index[peer] - 1, len(self.log))
        last = min(previous + self.settings.batch, len(self.log))
        pipe.send(peer, APPEND_ENTRIES, term=self.term, index=last, last_term=self.term_at(last),
                  prev_index=previous, prev_term=self.term_at(previous),
                  entries=self.log[previous:last], commit=self.commit_index)
        self.next_index[peer] = last + 1

    def answer_leader(self, peer: int, m: Fields) -> None:
        if m.term == self.term:
            self.become(FOLLOWER, leader=peer)
        if m.term == self.term and self.term_at(m.prev_index) == m.prev_term:
            self.accept(m)
            accepted, index = ACCEPTED, m.index
        elif m.prev_index > len(self.log):  # a rejection says after which entry to go on
            accepted, index = REJECTED, len(self.log)
        else:
            accepted, index = REJECTED, max(self.commit_index, m.prev_index - self.settings.batch)
        pipe.send(peer, APPEND_ENTRIES_REPLY, accepted, term=self.term, index=index)

    def accept(self, m: Fields) -> None:
        for i, entry in enumerate(m.entries):
            if self.term_at(m.prev_index + 1 + i) != entry[0]:  # missing, or from another leader
                self.log[m.prev_index + i:] = m.entries[i:]
                pipe.save(self.term, self.voted_for, m.prev_index + 1 + i, m.entries[i:])
                break
        self.commit(min(m.commit, m.index))

    def update_progress(self, peer: int, m: Fields) -> None:
        if m.accepted == ACCEPTED:
            self.match_index[peer] = max(self.match_index[peer], m.index)
            self.next_index[peer] = max(self.next_index[peer], m.index + 1)
            self.advance_commit_index()
        else:
            self.next_index[peer] = max(self.match_index[peer], m.index) + 1
        if self.next_index[peer] <= len(self.log):
            self.send_entries(peer)

    def advance_commit_index(self) -> None:
        index = sorted(self.match_index.values(), reverse=True)[len(self.members) // 2]
        if self.term_at(index) == self.term:
            self.commit(index)

    def commit(self, index: int) -> None:
        self.commit_index = max(self.commit_index, index)
        while self.applied_index < self.commit_index:
            _, kind, _, data = self.log[self.applied_index]
            self.applied_index += 1
            if kind == COMMAND:
                pipe.apply(self.applied_index, data)


pipe.serve("raft.py", "2", Server)
