"""An adapter's description of its library. The header whitewater.h explains each flag.

Whitewater uses only the features that a library declares, and respects what it needs:

    ww.serve(Adapter, ww.Raft("mine", "1.0", supports=ww.Supports.READS | ww.Supports.PRE_VOTE,
                              needs=ww.Needs.ORDERED_LINKS, options={"storage": ["sync", "async"]}))
"""
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from enum import Flag
from typing import NamedTuple

from . import _checked as checked
from ._disk import Entry
from ._pipe import counted, pack, text
from ._requests import RequestKind
from ._status import Members

PROTOCOL_VERSION, HEADER_VERSION = 1, 8


class Supports(Flag):
    """The features and traits of a library. Join them with |."""

    READS = 1 << 0
    PRE_VOTE = 1 << 1
    CHECK_QUORUM = 1 << 2
    MEMBERSHIP = 1 << 3
    LEARNERS = 1 << 4
    SNAPSHOTS = 1 << 5
    TRANSFER = 1 << 6
    JOINT_CONSENSUS = 1 << 7
    LEASES = 1 << 8
    APPLIES_MEMBERS = 1 << 9
    ALWAYS_PRE_VOTE = 1 << 10
    NEVER_PRE_VOTE = 1 << 11
    ALWAYS_CHECK_QUORUM = 1 << 12
    NEVER_CHECK_QUORUM = 1 << 13
    THREADS = 1 << 14  # the event loop stalls now and then, and reports list the waiting tasks
    FOLLOWER_READS = 1 << 15
    LATE_APPLYING = 1 << 16
    PLANNED_CHANGES = 1 << 17
    RESUMES_TERM = 1 << 18
    PAIRED_TERMS = 1 << 19
    PRIORITIES = 1 << 20
    LEARNERS_NEVER_STAND = 1 << 21
    SHUTDOWN = 1 << 23
    OWN_STATE = 1 << 24
    STREAMS = 1 << 26
    FORMS_CLUSTER = 1 << 27  # the servers first join each other, and then call formed()
    RETRANSMITS = 1 << 28  # the transport repeats messages, and sets Message.is_retransmission
    LIMITS_BYTES = 1 << 29
    RETRIES_SOON = 1 << 30  # a server retries within 25 election timeouts


class Needs(Flag):
    """The assumptions of a library, which Whitewater respects."""

    ORDERED_LINKS = 1 << 0
    BLOCKING_WRITES = 1 << 1
    NEW_IDS = 1 << 2
    NO_DEMOTION = 1 << 3
    TWO_VOTERS = 1 << 4
    SAVES_FIRST = 1 << 5
    RETIREMENT = 1 << 6
    NEW_PROCESS = 1 << 7
    THREE_VOTERS = 1 << 8
    DISTINCT_TIMES = 1 << 9
    ONE_LOG = 1 << 10


class Obeys(Flag):
    """The limits in Start that a library follows."""

    BATCH = 1 << 0
    INFLIGHT = 1 << 1
    CHUNK = 1 << 2
    KEEP = 1 << 3


class Quorum(NamedTuple):
    """The sizes of quorums that aren't majorities."""

    voters: int
    to_elect: int
    to_commit: int


def paired_term(round: int, candidate: int) -> int:
    """Encodes a term of Supports.PAIRED_TERMS as one number. Use it for entries, too."""
    return round * 64 + candidate


@dataclass(frozen=True)
class Raft:
    """The description of a library. The defaults fit Figure 2 of the Raft paper.

    options: your switches and their values, the default first: {"storage": ["sync", "async"]}.
    fixed_election_timeout: the shortest timeout of a library that can't take the scenario's. Its
        clock then runs faster or slower, so that the two match.
    clock_step: for a library that loops until the clock moves. After 100 readings in one call, each
        further one advances the clock by this much.
    expected_errors: exceptions that are no finding if the library logs them, or a task ends in one.
    bootstrap_entry: returns entry 1 of term 1, if each disk must hold one before the first start.
    requests: the kinds that a server with Supports.OWN_STATE knows, by default all.
    operations: the names that Server.operate() takes.
    """

    name: str
    version: str = ""
    _: KW_ONLY
    supports: Supports = Supports.NEVER_PRE_VOTE | Supports.NEVER_CHECK_QUORUM
    needs: Needs = Needs(0)
    obeys: Obeys = Obeys(0)
    options: Mapping[str, Sequence[str]] = field(default_factory=dict)
    quorums: Sequence[Quorum] = ()
    min_election_timeout: float = 0
    min_heartbeat_interval: float = 0
    min_heartbeats_per_election: int = 0
    fixed_election_timeout: float = 0
    clock_step: float = 0
    expected_errors: Sequence[type[BaseException]] = ()
    bootstrap_entry: Callable[[Members], Entry] | None = None
    requests: RequestKind = RequestKind(0)
    operations: Sequence[str] = ()


def milliseconds(name: str, seconds: float) -> bytes:
    if checked.seconds(name, seconds) >= 50:
        checked.wrong(name, seconds, "it counts seconds, so divide milliseconds by 1000")
    return pack(round(seconds * 1000))


def words(name: str, values: Sequence[str]) -> bytes:
    return text(" ".join(checked.instance(f"a value of {name}", value, str)
                         for value in checked.as_list(name, values)))


def encode_hello(raft: Raft) -> bytes:
    milliseconds("Raft.fixed_election_timeout", raft.fixed_election_timeout)
    checked.seconds("Raft.clock_step", raft.clock_step)
    checked.as_list("Raft.expected_errors", raft.expected_errors)
    return b"".join([
        pack(PROTOCOL_VERSION), text(raft.name), text(raft.version),
        checked.constant("Raft.supports", raft.supports, Supports),
        checked.constant("Raft.needs", raft.needs, Needs),
        milliseconds("Raft.min_election_timeout", raft.min_election_timeout),
        pack(raft.bootstrap_entry is not None), pack(HEADER_VERSION),
        checked.constant("Raft.obeys", raft.obeys, Obeys),
        milliseconds("Raft.min_heartbeat_interval", raft.min_heartbeat_interval),
        counted(text(name) + words(f"the option {name}", values)
                for name, values in raft.options.items()),
        counted(b"".join(map(pack, Quorum(*quorum))) for quorum in raft.quorums),
        text(""),  # the option that lets a guest use its own files; this kit has none
        checked.constant("Raft.requests", raft.requests, RequestKind),
        words("Raft.operations", raft.operations),
        checked.number("Raft.min_heartbeats_per_election", raft.min_heartbeats_per_election)])
