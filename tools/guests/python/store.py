"""The state machine of service.py: a key-value store with revisions and a history of changes.

It knows neither Raft nor Whitewater. It is correct, unless you switch on one of MISTAKES.
"""
import json
import zlib
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

MISTAKES = {
    "snapshot-lacks-field": "leave the revision out of snapshots",
    "index-saved-apart": "save the data, and then the applied index in a second write",
    "local-clock": "let each server's own clock decide which changes a compaction removes",
}
LONGEST_HISTORY = 16
RETENTION_US = 200_000  # a compaction keeps the changes of the last 200 ms


class Command(NamedTuple):
    time: int  # by the leader's clock, in microseconds
    kind: str
    key: str = ""
    value: str = ""
    expected: str = ""


@dataclass
class State:
    values: dict[str, str] = field(default_factory=dict)
    revision: int = 0  # the number of changes so far
    history: list[tuple[int, int, str]] = field(default_factory=list)  # revision, time, change

    def encode(self) -> str:
        return json.dumps(vars(self), sort_keys=True)

    @staticmethod
    def decode(text: str) -> "State":
        return State(**json.loads(text))


class Database(NamedTuple):
    rows: dict[str, str]  # the rows on disk when the server started
    write: Callable[[dict[str, str]], None]  # makes all of these rows durable, or none


class Store:
    def __init__(self, database: Database, clock: Callable[[], int], mistake: str | None) -> None:
        self.database, self.clock, self.mistake = database, clock, mistake
        self.state = State.decode(database.rows.get("state", "{}"))
        self.applied_index = int(database.rows.get("applied_index", "0"))

    def apply(self, index: int, command: Command) -> str | None:
        """Returns the value for a get, and else "". Returns None if a get or cas finds no match."""
        self.applied_index = index
        values, key = self.state.values, command.key
        match command.kind:
            case "get":
                return values.get(key)
            case "compact":
                self.compact(command)
                return ""
            case "cas" if values.get(key) != command.expected:
                return None
            case "put" | "cas":
                values[key] = command.value
            case "append":
                values[key] = values.get(key, "") + command.value
            case "delete":
                values.pop(key, None)
        self.record(command)
        return ""

    def record(self, command: Command) -> None:
        state = self.state
        state.revision += 1
        state.history.append((state.revision, command.time, f"{command.kind} {command.key}"))
        del state.history[:-LONGEST_HISTORY]

    def compact(self, command: Command) -> None:
        # The mistake "local-clock" does harm even with perfect clocks. n1 compacts when a change is
        # 190 ms old, and keeps it. n2 applies the same command 50 ms later, and removes it.
        now = self.clock() if self.mistake == "local-clock" else command.time
        history = self.state.history
        while history and history[0][1] < now - RETENTION_US:
            del history[0]

    def flush(self) -> None:
        """Makes all commands so far durable."""
        data, index = {"state": self.state.encode()}, {"applied_index": str(self.applied_index)}
        if self.mistake == "index-saved-apart":
            # A crash between these two writes leaves the data of entry 5 with the applied index 4,
            # so entry 5 is applied again.
            self.database.write(data)
            self.database.write(index)
        else:
            self.database.write(data | index)

    def snapshot(self) -> str:
        if self.mistake == "snapshot-lacks-field":
            # A server that restores this has the right values, but counts from revision 0 again.
            return json.dumps({"values": self.state.values, "history": self.state.history})
        return self.state.encode()

    def restore(self, index: int, snapshot: str) -> None:
        self.state, self.applied_index = State.decode(snapshot), index
        self.flush()

    def checksum(self) -> str:
        """Hashes the state itself, because a wrong snapshot() may leave out a field."""
        state = self.state
        return (f"revision={state.revision} history={len(state.history)} "
                f"crc={zlib.crc32(state.encode().encode()):08x}")
