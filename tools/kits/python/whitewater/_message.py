"""A message, and what the checks need to know about it."""
from dataclasses import KW_ONLY, dataclass
from enum import Enum

from . import _checked as checked
from ._checked import number
from ._disk import Save
from ._mistakes import warn_once
from ._pipe import pack, pipe, sized, text


class MessageKind(Enum):
    """The meaning of a message in Raft's terms."""

    REQUEST_VOTE = 1
    REQUEST_VOTE_REPLY = 2
    PRE_VOTE = 3
    PRE_VOTE_REPLY = 4
    APPEND_ENTRIES = 5
    APPEND_ENTRIES_REPLY = 6
    INSTALL_SNAPSHOT = 7
    INSTALL_SNAPSHOT_REPLY = 8
    TIMEOUT_NOW = 9
    PLAIN = 10  # a message that promises nothing, such as a forwarded request
    FETCH = 11  # a follower asks for the entries after `index`
    OTHER = 0  # an unknown kind, which the checks treat as a possible vote or acknowledgement


VOTES_AND_ACKS = (MessageKind.REQUEST_VOTE_REPLY, MessageKind.APPEND_ENTRIES_REPLY)


@dataclass(slots=True)
class Message:
    """Only `data` arrives. The other fields tell the checks and the reports what it says.

    accepted: whether a reply grants the vote, or accepts the entries.
    index, last_term: the last entry that it carries or acknowledges, or a candidate's last one.
    prev_index, prev_term: the entry before the new ones.
    after_save: holds the message back until this save is durable.
    text: the message in your library's words, for traces.
    chunk_offset, chunk_end, snapshot_size: the bytes of a snapshot that it holds, for Obeys.CHUNK.
    is_retransmission: the transport repeats an earlier send(), for Supports.RETRANSMITS.
    """

    data: bytes
    kind: MessageKind = MessageKind.OTHER
    _: KW_ONLY
    term: int = 0
    accepted: bool | None = None
    index: int = 0
    last_term: int = 0
    prev_index: int = 0
    prev_term: int = 0
    commit_index: int = 0
    after_save: Save | None = None
    text: str = ""
    chunk_offset: int = 0
    chunk_end: int = 0
    snapshot_size: int = 0
    is_retransmission: bool = False


def transmit(to: int, m: Message, header: bytes) -> None:
    """Sends the kit's `header`, followed by the message's data."""
    if m.accepted not in (None, True, False):
        checked.wrong("Message.accepted", m.accepted, "make it True or False")
    if m.kind in VOTES_AND_ACKS and (m.accepted is None or (m.accepted and not m.term)):
        warn_once(f"the checks can't tell what this {m.kind.name} promises; give it `term` and "
                  "`accepted`")
    pipe.write(
        b"M", pack(to), checked.constant("Message.kind", m.kind, MessageKind),
        pack((None, True, False).index(m.accepted)),
        sized(header + checked.raw("Message.data", m.data)),
        number("Message.term", m.term), number("Message.index", m.index),
        pack(checked.instance("Message.after_save", m.after_save, Save)._id if m.after_save else 0),
        text(m.text), number("Message.last_term", m.last_term),
        number("Message.prev_index", m.prev_index), number("Message.prev_term", m.prev_term),
        number("Message.commit_index", m.commit_index),
        number("Message.chunk_offset", m.chunk_offset), number("Message.chunk_end", m.chunk_end),
        number("Message.snapshot_size", m.snapshot_size), pack(bool(m.is_retransmission)))
