"""A message, and what the checks need to know about it.

Whitewater never decodes a message's data. The checks learn from the other fields what it promises,
such as a vote that must be on the disk before the message leaves:

    ww.send(candidate, ww.Message(data, ww.MessageKind.REQUEST_VOTE_REPLY, term=3, accepted=True))
"""
from dataclasses import KW_ONLY, dataclass
from enum import Enum

from . import _checked as checked
from ._disk import Save
from ._mistakes import warn_once
from ._pipe import ZERO, pack, pipe, sized, text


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


# The numbers of a message, in the order of its frame. Its text comes between the two groups.
POSITION = checked.Numbers("Message.term", "Message.index", "Message.after_save")
DETAILS = checked.Numbers(
    "Message.last_term", "Message.prev_index", "Message.prev_term", "Message.commit_index",
    "Message.chunk_offset", "Message.chunk_end", "Message.snapshot_size",
    "Message.is_retransmission")
ACCEPTED = (None, True, False)


def transmit(to: int, message: Message, header: bytes) -> None:
    """Sends the kit's `header`, followed by the message's data."""
    accepted, after_save = message.accepted, message.after_save
    if accepted not in ACCEPTED:
        checked.wrong("Message.accepted", accepted, "make it True or False")
    if message.kind in VOTES_AND_ACKS and (accepted is None or (accepted and not message.term)):
        warn_once(f"the checks can't tell what this {message.kind.name} promises; give it `term` "
                  "and `accepted`")
    pipe.write(
        b"M", pack(to),
        checked.constant("Message.kind", message.kind, MessageKind),
        pack(ACCEPTED.index(accepted)),
        sized(header + checked.raw("Message.data", message.data)),
        POSITION.encode(
            message.term, message.index,
            checked.instance("Message.after_save", after_save, Save)._id if after_save else 0),
        ZERO if message.text == "" else text(message.text),
        DETAILS.encode(message.last_term, message.prev_index, message.prev_term,
                       message.commit_index, message.chunk_offset, message.chunk_end,
                       message.snapshot_size, bool(message.is_retransmission)))
