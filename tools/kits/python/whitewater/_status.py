"""A server's report of its own state, and of the members of its cluster.

The checks know a server's memory only from its status, so report what the library has, even if that
looks wrong. Only the role, the term, and the commit index are required:

    ww.Status(role=ww.Role.FOLLOWER, term=3, commit_index=7, leader=1,
              next_tick=time.monotonic() + 0.15)
"""
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from enum import Enum
from functools import cache

from . import _checked as checked
from ._clock import YEAR_2000, Clock
from ._pipe import ZERO, counted, pack

SERVER_IDS = frozenset(range(1, 64))
PROGRESS = checked.Numbers("Status.term", "Status.commit_index", "Status.applied_index",
                           "Status.next_tick")


class Role(Enum):
    """A server's role in its term."""

    FOLLOWER = 1
    PRE_CANDIDATE = 2
    CANDIDATE = 3
    LEADER = 4
    LEARNER = 5


CANDIDATE, LEADER = Role.CANDIDATE, Role.LEADER  # an Enum is slow to look up for each event


class Change(Enum):
    """The step for one server in a planned change of members."""

    ADD_LEARNER = 1
    ADD_VOTER = 2
    PROMOTE = 3
    DEMOTE = 4
    REMOVE = 5


@dataclass(frozen=True)
class Members:
    """A configuration, which is joint if it has `new_voters`. Iterating yields all IDs, sorted."""

    voters: Collection[int]
    learners: Collection[int] = ()
    new_voters: Collection[int] = ()

    def __iter__(self) -> Iterator[int]:
        return iter(sorted({*self.voters, *self.learners, *self.new_voters}))

    def __len__(self) -> int:
        return sum(1 for _ in self)


@dataclass(kw_only=True, slots=True)
class Status:
    """A server's state. A check that lacks an optional field is skipped, and the output says so.

    next_tick: the time.monotonic() at which Server.tick() is due.
    match_index: a leader's match index for each ID. It is ignored in other roles.
    votes: the IDs whose votes a candidate has counted, its own too. It is ignored in other roles.
    members: the latest configuration, from the entry `members_index`. None is the initial one.
    lease_end: the time.monotonic() until which it serves reads without asking.
    """

    role: Role
    term: int
    commit_index: int
    leader: int | None = None
    applied_index: int = 0
    next_tick: float | None = None
    match_index: Mapping[int, int] | None = None
    votes: Collection[int] | None = None
    members: Members | None = None
    members_index: int = 0
    lease_end: float | None = None


def members_from(is_voter: dict[int, int]) -> Members:
    return Members([id for id in is_voter if is_voter[id]],
                   [id for id in is_voter if not is_voter[id]])


def encode_members(name: str, members: Members) -> list[bytes]:
    """Encodes each member. `name` is the field or argument that an error blames."""
    checked.instance(name, members, Members)
    return [checked.server(f"one of {name}", id)
            + pack((id in members.voters) + 2 * (id in members.new_voters)) for id in members]


def checked_time(name: str, time: float) -> float:
    if checked.seconds(name, time) < YEAR_2000 / 2:
        checked.wrong(name, time, "make it a point in time, such as time.monotonic() + 0.01")
    return time


def encode_matches(match_index: Mapping[int, int], ids: list[int]) -> bytes:
    if type(match_index) is not dict and not isinstance(match_index, Mapping):
        checked.wrong("Status.match_index", match_index, "make it a dict by server ID")
    if not SERVER_IDS.issuperset(match_index):
        for id in match_index:
            checked.server("a key of Status.match_index", id)
    return match_list(len(ids)).encode(len(ids), *[match_index.get(id, 0) for id in ids])


@cache
def match_list(count: int) -> checked.Numbers:
    return checked.Numbers("the number of members", *["a value of Status.match_index"] * count)


def encode_votes(votes: Collection[int], ids: list[int]) -> bytes:
    if isinstance(votes, (int, Mapping)):
        checked.wrong("Status.votes", votes, "list the voters' IDs, or leave it out")
    granted = [checked.server("one of Status.votes", id) for id in votes]
    return counted(pack(pack(id) in granted) for id in ids)


def encode_status(status: Status, ids: list[int], clock: Clock, wake_us: int) -> bytes:
    """Encodes a status for Whitewater. `ids` are the initial members."""
    members = matches = votes = lease_end = ZERO
    if status.members is not None:
        members = counted(encode_members("Status.members", status.members))
        ids = list(status.members)
    if status.role is LEADER and status.match_index is not None:
        matches = encode_matches(status.match_index, ids)
    if status.role is CANDIDATE and status.votes is not None:
        votes = encode_votes(status.votes, ids)
    if status.lease_end:
        lease_end = pack(clock.microseconds(checked_time("Status.lease_end", status.lease_end)))
    return b"".join((
        checked.constant("Status.role", status.role, Role),
        checked.server_or_none("Status.leader", status.leader),
        PROGRESS.encode(status.term, status.commit_index, status.applied_index, wake_us),
        matches, votes, members, lease_end,
        checked.number("Status.members_index", status.members_index)))
