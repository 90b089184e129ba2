"""A server's disk, which holds a term, a vote, a log, a snapshot, and keys of your own.

Reads see each save at once, but a crash loses the saves that weren't durable yet. The log, the term
and vote, the snapshot, and the keys are separate files. So only saves that share one become durable
in order, unless you declare Needs.ONE_LOG. Each is all or nothing:

    disk.save(term=3, voted_for=2)  # the whole server waits
    await disk.save(first_index=7, entries=[ww.Entry(3, command)], wait=False)  # only this task

This file mirrors disk_contents.cpp, so a server reads the same before and after a restart.
"""
import asyncio
from collections import deque
from collections.abc import Generator, Iterable, Mapping
from dataclasses import dataclass
from enum import Enum
from types import EllipsisType, MappingProxyType
from typing import Any

from . import _checked as checked
from ._mistakes import mistake
from ._pipe import ZERO, Fields, counted, pack, pipe, text
from ._status import Members, encode_members


class EntryKind(Enum):
    """The kind of data in an entry. Only commands are applied."""

    COMMAND = 0
    NOOP = 1
    CONFIGURATION = 2
    WRAPPED_COMMAND = 3  # a command after a header of your own, whose size is the entry's `tag`


@dataclass(frozen=True)
class Entry:
    """An entry of the log. A command's data is exactly what was proposed. `tag` is yours."""

    term: int
    data: bytes = b""
    kind: EntryKind = EntryKind.COMMAND
    tag: int = 0


@dataclass(frozen=True)
class Snapshot:
    """The state up to the entry `index`, which has this `term`. `metadata` is yours."""

    index: int
    term: int
    state: bytes
    metadata: bytes = b""


DURABLE = asyncio.Event()  # of all saves for which the whole server has waited
DURABLE.set()


class Save:
    """A write that has begun. A task can await it, and a Message can name it as `after_save`."""

    def __init__(self, id: int) -> None:
        self._id, self._done = id, asyncio.Event() if id else DURABLE

    @property
    def is_durable(self) -> bool:
        """True once no crash can lose this write."""
        return self._done.is_set()

    def __await__(self) -> Generator[Any, None, None]:
        if not self.is_durable:
            yield from self._done.wait().__await__()


def encode_entry(entry: Entry) -> bytes:
    checked.instance("an entry", entry, Entry)
    if entry.kind is EntryKind.COMMAND and not entry.data:
        mistake("this command is empty; for a leader's no-op, use Entry(term, kind=EntryKind.NOOP)")
    if isinstance(entry.tag, int) and entry.tag >= 1 << 32:
        checked.wrong("Entry.tag", entry.tag, "for more than 32 bits, use a WRAPPED_COMMAND")
    return (checked.number("Entry.term", entry.term)
            + checked.constant("Entry.kind", entry.kind, EntryKind)
            + checked.number("Entry.tag", entry.tag) + checked.data("Entry.data", entry.data))


def encode_snapshot(snapshot: Snapshot | None) -> bytes:
    if snapshot is None:
        return ZERO * 4
    checked.instance("the snapshot", snapshot, Snapshot)
    return (checked.index("Snapshot.index", snapshot.index)
            + checked.number("Snapshot.term", snapshot.term)
            + checked.data("Snapshot.state", snapshot.state)
            + checked.data("Snapshot.metadata", snapshot.metadata))


class Disk:
    """All that survives a crash. Reads see each save at once, even before it is durable."""

    __slots__ = ("_term", "_vote", "_first", "_entries", "_snapshot", "_keys", "_saves", "_pending")

    def __init__(self, fields: Fields) -> None:
        number, data = fields.number, fields.data
        self._term, self._vote, self._first = number(), number() or None, number()
        self._entries = fields.many(
            lambda: Entry(number(), kind=EntryKind(number()), tag=number(), data=data()))
        self._snapshot = Snapshot(number(), number(), data(), data())
        self._keys: dict[str, bytes] = {}
        self._saves = 0
        self._pending: deque[Save] = deque()

    @property
    def term(self) -> int:
        """The saved term, which is 0 on a new disk."""
        return self._term

    @property
    def voted_for(self) -> int | None:
        """The ID of the server that this one has voted for in the saved term, or None."""
        return self._vote

    @property
    def first_index(self) -> int:
        """The index at which the log begins: 1, unless it was compacted."""
        return self._first

    @property
    def last_index(self) -> int:
        """The index of the last entry, or first_index - 1 if the log is empty."""
        return self._first + len(self._entries) - 1

    @property
    def snapshot(self) -> Snapshot | None:
        """The latest snapshot."""
        return self._snapshot if self._snapshot.index else None

    @property
    def keys(self) -> Mapping[str, bytes]:
        """The values that were passed to save() as `keys`."""
        return MappingProxyType(self._keys)

    def entries(self, start: int = 1, stop: int | None = None) -> list[Entry]:
        """Returns the entries whose indexes are in range(start, stop), by default all."""
        return self._entries[self._position(start):None if stop is None else self._position(stop)]

    def term_at(self, index: int) -> int | None:
        """Returns the term of an entry or of the snapshot's last one, and otherwise None."""
        if self._first <= index <= self.last_index:
            return self._entries[index - self._first].term
        return self._snapshot.term if index == self._snapshot.index else None

    def save(self, *, term: int | EllipsisType = ..., voted_for: int | None | EllipsisType = ...,
             first_index: int | None = None, entries: Iterable[Entry] = (),
             snapshot: Snapshot | None = None, keeps_log: bool = False, compact_index: int = 0,
             keys: Mapping[str, bytes] | None = None, wait: bool = True,
             snapshot_members: Members | None = None) -> Save:
        """Writes all of the given parts or none.

        entries: replace the log from `first_index` on. Without entries, that truncates it. A gap
            before them raises IndexError, unless a snapshot covers it.
        snapshot: removes the entries that it covers, or all if the log lacks its last one. With
            `keeps_log`, it removes none.
        compact_index: removes the entries up to and including this one.
        keys: anything else, such as the commit index. An empty value removes its key.
        wait: if True, the whole server waits, as in fsync. If False, it goes on.
        snapshot_members: those that your Raft has put into `snapshot`, for the check of that name.
            They aren't stored, so keep them in the snapshot's metadata, too.
        """
        if checked.while_running(writable) is not self:
            mistake("this disk belongs to another server or an earlier start; keep it out of "
                    "global variables and class attributes, or declare Needs.NEW_PROCESS")
        entries, keys = checked.as_list("entries", entries), keys or {}
        if entries and first_index is None:
            mistake("these entries have no index; to append, pass first_index=disk.last_index + 1")
        end = max(self.last_index, compact_index, (snapshot or self._snapshot).index)
        if entries and isinstance(first_index, int) and first_index > end + 1:
            raise IndexError(f"entry {first_index} would leave a gap: the log ends at {end}")
        self._term = self._term if isinstance(term, EllipsisType) else term
        self._vote = self._vote if isinstance(voted_for, EllipsisType) else voted_for
        self._saves += 1
        save = Save(0 if wait else self._saves)
        pipe.write(
            b"S", checked.server_or_none("voted_for", self._vote),
            checked.number("term", self._term), pack(save._id),
            ZERO if first_index is None else checked.index("first_index", first_index),
            counted(map(encode_entry, entries)), encode_snapshot(snapshot),
            counted(text(checked.instance("a key", key, str)) + checked.data(f"keys[{key!r}]", data)
                    for key, data in keys.items()) if keys else ZERO,
            pack(bool(keeps_log)), checked.number("compact_index", compact_index),
            ZERO if snapshot_members is None
            else counted(encode_members("snapshot_members", snapshot_members)))
        self._snapshot = snapshot or self._snapshot
        if snapshot and not keeps_log:
            self._begin_after(snapshot)
        if compact_index:
            self._compact(compact_index)
        if first_index:
            self._replace(first_index, entries)
        for key, data in keys.items():
            self._keys[key] = bytes(data)
            if not data:
                del self._keys[key]
        if not wait:
            self._pending.append(save)
        return save

    def _position(self, index: int) -> int:
        return max(0, index - self._first)

    def _begin_after(self, snapshot: Snapshot) -> None:
        if self._first > snapshot.index + 1 or self.term_at(snapshot.index) != snapshot.term:
            self._first, self._entries = snapshot.index + 1, []
        self._compact(snapshot.index)

    def _compact(self, index: int) -> None:
        del self._entries[:self._position(index + 1)]
        self._first = max(self._first, index + 1)

    def _replace(self, index: int, entries: list[Entry]) -> None:
        if entries and index > self.last_index + 1:  # after a gap, the log begins again
            self._compact(index - 1)
        del self._entries[self._position(index):]
        # Suppose that the snapshot ends at 5, the log begins at 9, and a save writes entries 4 to
        # 10. The log then begins at 6, because entries that the snapshot covers never come back.
        uncovered = max(index, self._snapshot.index + 1)
        if not entries or uncovered < index + len(entries):
            self._first = min(self._first, uncovered)
        self._entries += entries[max(0, self._first - index):]

    def _finish_saves(self, first_id: int, last_id: int) -> Iterable[Save]:
        for save in [save for save in self._pending if first_id <= save._id <= last_id]:
            self._pending.remove(save)
            save._done.set()
            yield save


writable: Disk | None = None  # the disk of the server that is running
