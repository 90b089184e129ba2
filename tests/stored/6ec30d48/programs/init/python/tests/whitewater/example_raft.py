"""A small Raft, as in Figure 2 of the Raft paper. It knows nothing of Whitewater."""
import logging
import random
import time
from typing import NamedTuple, Protocol

logger = logging.getLogger(__name__)


class Entry(NamedTuple):
    term: int
    command: bytes  # empty in a new leader's first entry


class RequestVote(NamedTuple):
    term: int
    last_index: int
    last_term: int


class VoteReply(NamedTuple):
    term: int
    granted: bool


class AppendEntries(NamedTuple):
    term: int
    prev_index: int
    prev_term: int
    entries: list[Entry]
    commit_index: int


class AppendReply(NamedTuple):
    term: int
    success: bool
    last_index: int  # the leader should next send the entries after this index


Rpc = RequestVote | VoteReply | AppendEntries | AppendReply


class Config(NamedTuple):
    id: int
    peers: list[int]
    election_timeout: tuple[float, float]  # the shortest and the longest, in seconds
    heartbeat_interval: float
    batch: int  # the most entries in one message


class Host(Protocol):
    """The disk, the network, and the state machine of a node."""

    def load(self) -> tuple[int, int | None, list[Entry]]: ...
    def save_vote(self, term: int, voted_for: int | None) -> None: ...
    def save_entries(self, first_index: int, entries: list[Entry]) -> None: ...
    def send(self, to: int, rpc: Rpc) -> None: ...
    def apply(self, index: int, command: bytes) -> None: ...


class Node:
    def __init__(self, config: Config, host: Host) -> None:
        self.config, self.host = config, host
        self.majority = (len(config.peers) + 1) // 2 + 1
        self.term, self.voted_for, self.log = host.load()  # entry 1 is log[0]
        self.commit_index = 0
        self.votes: set[int] = set()
        self.next_index: dict[int, int] = {}
        self.match_index: dict[int, int] = {}
        self.become("follower")

    def on_deadline(self) -> None:
        """Must be called when time.monotonic() reaches `deadline`."""
        if self.role == "leader":
            self.replicate()
        else:
            self.start_election()

    def handle(self, peer: int, rpc: Rpc) -> Rpc | None:
        """Takes a request or a reply. Returns the reply to a request."""
        if rpc.term > self.term:
            self.vote(rpc.term, None)
            self.leader: int | None = None
            if self.role != "follower":  # a candidate that can't win must not delay the others
                self.become("follower")
        match rpc:
            case RequestVote():
                return self.answer_candidate(peer, rpc)
            case AppendEntries():
                return self.answer_leader(peer, rpc)
            case VoteReply() if rpc.term == self.term and self.role == "candidate" and rpc.granted:
                self.count_vote(peer)
            case AppendReply() if rpc.term == self.term and self.role == "leader":
                self.update_progress(peer, rpc)
        return None

    def submit(self, command: bytes) -> bool:
        """Appends a command. Returns False if this node doesn't lead."""
        if self.role != "leader":
            return False
        self.store(len(self.log) + 1, [Entry(self.term, command)])
        self.replicate()
        self.advance_commit_index()
        return True

    # Elections

    def become(self, role: str, leader: int | None = None) -> None:
        self.role, self.leader = role, leader
        self.deadline = time.monotonic() + random.uniform(*self.config.election_timeout)

    def vote(self, term: int, candidate: int | None) -> None:
        self.term, self.voted_for = term, candidate
        self.host.save_vote(term, candidate)

    def start_election(self) -> None:
        self.become("candidate")
        self.vote(self.term + 1, self.config.id)
        for peer in self.config.peers:
            self.host.send(peer, RequestVote(self.term, len(self.log), self.term_at(len(self.log))))
        self.votes = set()
        self.count_vote(self.config.id)

    def answer_candidate(self, peer: int, rpc: RequestVote) -> VoteReply:
        up_to_date = (rpc.last_term, rpc.last_index) >= (self.term_at(len(self.log)), len(self.log))
        granted = rpc.term == self.term and up_to_date and self.voted_for in (None, peer)
        if granted:
            self.vote(self.term, peer)
            self.become("follower")
        return VoteReply(self.term, granted)

    def count_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if len(self.votes) >= self.majority:
            logger.info("elected by %s", sorted(self.votes))
            self.become("leader", self.config.id)
            self.next_index = dict.fromkeys(self.config.peers, len(self.log) + 1)
            self.match_index = dict.fromkeys(self.config.peers, 0)
            self.submit(b"")  # a leader may only commit entries of its own term

    # Replication

    def term_at(self, index: int) -> int:
        return self.log[index - 1].term if 1 <= index <= len(self.log) else 0

    def store(self, first_index: int, entries: list[Entry]) -> None:
        self.log[first_index - 1:] = entries
        self.host.save_entries(first_index, entries)

    def replicate(self) -> None:
        self.deadline = time.monotonic() + self.config.heartbeat_interval
        for peer in self.config.peers:
            self.send_entries(peer)

    def send_entries(self, peer: int) -> None:
        previous = min(self.next_index[peer] - 1, len(self.log))
        entries = self.log[previous:previous + self.config.batch]
        self.next_index[peer] = previous + len(entries) + 1
        self.host.send(peer, AppendEntries(self.term, previous, self.term_at(previous), entries,
                                           self.commit_index))

    def answer_leader(self, peer: int, rpc: AppendEntries) -> AppendReply:
        if rpc.term == self.term:
            self.become("follower", peer)
        if rpc.prev_index > len(self.log):
            return AppendReply(self.term, False, len(self.log))
        if rpc.term < self.term or self.term_at(rpc.prev_index) != rpc.prev_term:
            earlier = max(self.commit_index, rpc.prev_index - self.config.batch)
            return AppendReply(self.term, False, earlier)
        for i, entry in enumerate(rpc.entries):
            if self.term_at(rpc.prev_index + 1 + i) != entry.term:  # missing, or in conflict
                self.store(rpc.prev_index + 1 + i, rpc.entries[i:])
                break
        last_index = rpc.prev_index + len(rpc.entries)
        self.commit(min(rpc.commit_index, last_index))
        return AppendReply(self.term, True, last_index)

    def update_progress(self, peer: int, rpc: AppendReply) -> None:
        known = max(self.match_index[peer], rpc.last_index)
        if rpc.success:
            self.match_index[peer] = known
            self.next_index[peer] = max(self.next_index[peer], known + 1)
            self.advance_commit_index()
        else:
            self.next_index[peer] = known + 1
        if self.next_index[peer] <= len(self.log):
            self.send_entries(peer)

    def advance_commit_index(self) -> None:
        index = sorted([len(self.log), *self.match_index.values()])[-self.majority]
        if self.term_at(index) == self.term:
            self.commit(index)

    def commit(self, index: int) -> None:
        while self.commit_index < index:
            self.commit_index += 1
            if command := self.log[self.commit_index - 1].command:
                self.host.apply(self.commit_index, command)
