"""The Python example with the designs of other Rafts, and with bugs that look like them.

usage: designs.py CLASS [TRAIT...]      A trait is a flag of pipe.py, such as RESUMES_TERM.
"""
import copy
import sys
from unittest import mock

import pipe

with mock.patch("pipe.serve"):
    from raft import (ACCEPTED, APPEND_ENTRIES, APPEND_ENTRIES_REPLY, CANDIDATE, FOLLOWER, LEADER,
                      NOOP, REJECTED, REQUEST_VOTE, REQUEST_VOTE_REPLY, Server)

TRANSFER_LEADERSHIP, TIMEOUT_NOW = 7, 9


class Bootstrap(Server):
    """Correct. Each new server writes one entry per member, and calls them committed."""

    def __init__(self, start):
        super().__init__(start)
        if not self.log:
            self.term, self.log = 1, [(1, NOOP, 0, str(id)) for id in self.members]
            pipe.save(1, 0, 1, self.log)
        self.commit(len(self.members))


class Batching(Server):
    """Correct. It handles the messages of 20 ms, saves once, and then sends and applies."""

    def __init__(self, start):
        self.inbox, self.due = [], 0
        super().__init__(start)

    def receive(self, peer, m):
        self.inbox.append((peer, m))
        self.due = self.due or self.now + 20000

    def status(self):
        s = list(Server.status(self))
        s[5] = min(s[5], self.due or s[5])
        return tuple(s)

    def tick(self):
        if self.due and self.now >= self.due:
            real, later, old = (pipe.save, pipe.send, pipe.apply), [], list(self.log)
            pipe.save = lambda *a: None
            pipe.send = lambda *a, **k: later.append(lambda: pipe.send(*a, **k))
            pipe.apply = lambda *a: later.append(lambda: pipe.apply(*a))
            for peer, m in self.inbox:
                super().receive(peer, m)
            (pipe.save, pipe.send, pipe.apply), self.inbox, self.due = real, [], 0
            same = sum(x == y for x, y in zip(old, self.log))
            pipe.save(self.term, self.voted_for, same + 1, self.log[same:])
            for action in later:
                action()
        if self.now >= self.next_tick:
            super().tick()


class Eager(Server):
    """Correct. The only voter raises its commit index in memory, saves, and then applies."""

    def append(self, kind, data):
        self.log.append((self.term, kind, 0, data))
        self.match_index[self.id] = self.commit_index = len(self.log)
        pipe.report(self.status())  # package sim does this when the goroutine yields or stalls
        pipe.save(self.term, self.voted_for, len(self.log), self.log[-1:])
        self.next_tick = self.now + 1000 * self.settings.heartbeat_interval
        self.commit(len(self.log))


class Hasty(Server):
    """BROKEN. A leader commits and answers as soon as it alone has the entry."""

    def advance_commit_index(self):
        self.commit(len(self.log))


class HastyPatient(Hasty):
    """BROKEN in the same way. A candidate needs only a majority, but counts after 20 ms."""

    def become_leader_with_majority(self):
        self.next_tick = min(self.next_tick, self.now + 20000)

    def tick(self):
        if self.role == CANDIDATE and 2 * len(self.votes) > len(self.members):
            return Server.become_leader_with_majority(self)
        super().tick()


class ErasesVote(Server):
    """BROKEN. A server that hears the leader of its term saves "voted for nobody"."""

    def answer_leader(self, peer, m):
        if m.term == self.term and self.voted_for:
            self.voted_for = 0
            pipe.save(self.term, 0)
        super().answer_leader(peer, m)


class Late(Server):
    """BROKEN. It checks the term at once, but appends 20 ms later, even after a vote."""

    def __init__(self, start):
        self.inbox, self.due = [], 0
        super().__init__(start)

    def answer_leader(self, peer, m):
        if m.term != self.term or not m.entries:
            return super().answer_leader(peer, m)
        self.become(FOLLOWER, leader=peer)
        self.inbox.append((peer, m))
        self.due = self.due or self.now + 20000

    status = Batching.status

    def tick(self):
        if self.due and self.now >= self.due:
            for peer, m in self.inbox:
                if self.role != LEADER and self.term_at(m.prev_index) == m.prev_term:
                    self.accept(m)
                    pipe.send(peer, APPEND_ENTRIES_REPLY, ACCEPTED, term=m.term, index=m.index)
            self.inbox, self.due = [], 0
        if self.now >= self.next_tick:
            super().tick()


class EagerAndEarly(Eager):
    """BROKEN. It applies before it saves."""

    def append(self, kind, data):
        self.log.append((self.term, kind, 0, data))
        self.commit(len(self.log))
        pipe.save(self.term, self.voted_for, len(self.log), self.log[-1:])


class Hopeful(Server):
    """Correct. Its status calls the whole log committed, but it never acts on that."""

    def status(self):
        role, leader, term, _, *rest = super().status()
        return (role, leader, term, len(self.log), *rest)


class Modest(Server):
    """Harmless. A leader's commit index is 0 until it has committed an entry of its own."""

    def status(self):
        role, leader, term, commit, *rest = super().status()
        is_new = role == LEADER and self.term_at(commit) != term
        return (role, leader, term, 0 if is_new else commit, *rest)


class Sluggish(Server):
    """Correct. A leader commits at most one entry for each heartbeat."""

    committed_at = 0

    def commit(self, index):
        if self.role != LEADER:
            super().commit(index)
        elif self.now >= self.committed_at + 1000 * self.settings.heartbeat_interval:
            self.committed_at = self.now
            super().commit(min(index, self.commit_index + 1))


class Boastful(Server):
    """BROKEN. Its messages call the whole log committed."""

    def send_entries(self, peer):
        with mock.patch.object(self, "commit_index", self.commit_index and len(self.log)):
            super().send_entries(peer)


class Resumes(Server):
    """Correct. A leader notes on disk that it won, and leads that term again after a restart."""

    def __init__(self, start):
        super().__init__(start)
        if start.keys.get("won") == str(self.term):
            self.votes = set(self.members)
            self.become_leader_with_majority()

    def become(self, role, leader=0):
        if role == LEADER:
            pipe.save_keys(self.term, self.voted_for, {"won": str(self.term)})
        super().become(role, leader)


class Paired(Server):
    """Correct. A term is a round and a candidate."""

    def tick(self):
        if self.role != LEADER:
            self.term = pipe.paired_term(self.term // 64 + 1, self.id) - 1  # the example adds 1
        super().tick()


class PairedAndHasty(Paired, Hasty):
    """BROKEN like Hasty."""


class Prefers(Server):
    """Correct. n1 votes for another server only if that has a better log."""

    def answer_candidate(self, peer, m):
        if self.id == 1 and (m.last_term, m.index) == (self.term_at(len(self.log)), len(self.log)):
            return pipe.send(peer, REQUEST_VOTE_REPLY, REJECTED, term=self.term)
        super().answer_candidate(peer, m)


class Transfers(Prefers):
    """Correct. A leader that is asked for a transfer tells its successor to stand."""

    supports = Server.supports | 64

    def transfer(self, peer):
        pipe.send(peer, TIMEOUT_NOW, term=self.term)

    def receive(self, peer, m):
        if m.kind == TIMEOUT_NOW and m.term == self.term:
            return self.tick()
        super().receive(peer, m)


class NeverTransfers(Transfers):
    """Wrong. It ignores the request."""

    def transfer(self, peer):
        pass


class Secretive(Server):
    """Correct. Its entry of kind 2 might change the members, and its status lists none."""

    supports = Server.supports | 8

    def append(self, kind, data):
        super().append(2 if kind == NOOP else kind, data)


class Shy(Server):
    """BROKEN. n2 never stands."""

    def tick(self):
        return self.become(FOLLOWER) if self.id == 2 else super().tick()


class NeverVotes(Server):
    """BROKEN. No candidate gets an answer."""

    def answer_candidate(self, peer, m):
        pass


class Silent(Server):
    """BROKEN. A follower neither forwards nor refuses a command."""

    def propose(self, id, command):
        if self.role == LEADER:
            super().propose(id, command)


class Forgetful(Server):
    """BROKEN. A leader sends lost entries again only together with a new one."""

    def tick(self):
        if self.role != LEADER:
            return super().tick()
        with mock.patch.object(self, "log", self.log[:self.commit_index]):
            self.replicate()

    def update_progress(self, peer, m):
        if m.accepted == REJECTED or m.index > self.match_index[peer]:
            super().update_progress(peer, m)


class Pulls(Server):
    """Correct. A leader only announces itself, and answers its followers' fetches."""

    def replicate(self):
        self.next_tick = self.now + 1000 * self.settings.heartbeat_interval
        for peer in self.peers:
            pipe.send(peer, APPEND_ENTRIES, term=self.term, entries=None)

    def receive(self, peer, m):
        super().receive(peer, m)
        if m.kind == pipe.FETCH and m.term == self.term and self.role == LEADER:
            self.answer_fetch(peer, m)

    def answer_fetch(self, peer, m):
        self.next_index[peer] = self.match_index[peer] + 1
        if self.term_at(m.index) == m.last_term:
            self.match_index[peer] = max(self.match_index[peer], m.index)
            self.next_index[peer] = m.index + 1
            self.advance_commit_index()
        self.send_entries(peer)

    def answer_leader(self, peer, m):
        if m.term != self.term:
            return
        self.become(FOLLOWER, leader=peer)
        if m.entries is None:
            self.fetch()
        elif self.term_at(m.prev_index) == m.prev_term:
            self.accept(m)

    def fetch(self):
        pipe.send(self.leader, pipe.FETCH, term=self.term, index=len(self.log),
                  last_term=self.term_at(len(self.log)))


class PullsAndClings(Pulls):
    """Correct. A candidate still fetches, and a leader ignores it while fetches arrive."""

    followed, fetched = None, 0

    def tick(self):
        if self.role == FOLLOWER and self.leader:
            self.followed = self.leader, self.term
        if self.role != LEADER and self.followed:
            pipe.send(self.followed[0], pipe.FETCH, term=self.followed[1], index=0, last_term=0)
        super().tick()

    def receive(self, peer, m):
        if m.kind == pipe.FETCH:
            self.fetched = self.now
        has_quorum = self.role == LEADER and self.now < self.fetched + 400000
        if m.kind == REQUEST_VOTE and has_quorum:
            return
        super().receive(peer, m)


class PullsAndCountsOneMore(Pulls):
    """BROKEN. A leader takes the entry that a follower asks for as stored."""

    def advance_commit_index(self):
        if len(self.log) > 1:
            return self.commit(min(len(self.log), sorted(self.match_index.values())[1] + 1))
        super().advance_commit_index()


class PullsBeforeItSaves(Pulls):
    """BROKEN. A follower fetches the next entries, and only then saves the last ones."""

    def accept(self, m):
        if m.entries:
            pipe.send(self.leader, pipe.FETCH, term=self.term, index=m.index, last_term=m.last_term)
        super().accept(m)


class PullsOnlyAtFirst(Pulls):
    """BROKEN. n3 stops fetching."""

    def fetch(self):
        if self.id != 3 or len(self.log) < 2:
            super().fetch()


class PullsInVain(Pulls):
    """BROKEN. A leader sends n3 only the first entries."""

    def send_entries(self, peer):
        with mock.patch.object(self, "log", self.log[:2] if peer == 3 else self.log):
            super().send_entries(peer)


def pass_transfers_too(server, frame, pass_others=pipe.pass_event):
    fields = copy.copy(frame)
    pass_others(server, frame)
    if fields.number() == TRANSFER_LEADERSHIP:
        server.transfer(fields.number())


pipe.pass_event = pass_transfers_too
design = globals()[sys.argv[1]]
design.supports |= sum(getattr(pipe, trait) for trait in sys.argv[2:])
pipe.serve(sys.argv[1], "1", design)
