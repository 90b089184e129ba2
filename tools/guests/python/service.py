"""A key-value service that replicates store.py with library.py, and answers its clients itself.

It is the example of tools/docs/storage.md:

    whitewater explore --swarm --raft-command 'python3 service.py --mistake local-clock'
"""
import argparse
import json
from types import SimpleNamespace as Fields

import library
import pipe
from store import MISTAKES, Command, Database, State, Store


class Watcher:
    """A client on the same machine that follows the store's changes, from the oldest one on."""

    def __init__(self) -> None:
        self.subscriber = self.first_revision = self.next_revision = 1

    def catch_up(self, state: State) -> None:
        oldest = state.revision - len(state.history) + 1
        # If the changes that the watcher needs were compacted away, it subscribes again.
        if self.next_revision < oldest:
            self.subscriber += 1
            self.first_revision = self.next_revision = oldest
        for revision, _, change in state.history[self.next_revision - oldest:]:
            pipe.observe("revision", revision, change, (self.subscriber, self.first_revision))
            self.next_revision = revision + 1


class Service(library.Node):
    supports = library.Node.supports | pipe.OWN_STATE
    requests = ["get", "put", "delete", "append", "cas"]
    operations = ["compact"]
    mistake: str | None = None

    def __init__(self, start: Fields) -> None:
        disk = Database(start.keys, lambda rows: pipe.save_keys(self.term, self.voted_for, rows))
        self.store = Store(disk, lambda: self.now, self.mistake)
        self.watcher = Watcher()
        self.observe()
        super().__init__(start, self.store.applied_index)

    def observe(self) -> None:
        if self.store.applied_index:
            pipe.observe("state", self.store.applied_index, self.store.checksum())
        self.watcher.catch_up(self.store.state)

    # Calls from clients and operators. Gets go through the log, too, so they are never stale.

    def request(self, id: int, request: dict[str, str]) -> None:
        self.propose(id, json.dumps(Command(self.now, **request)))

    def operate(self, name: str, random: int) -> None:
        self.propose(0, json.dumps(Command(self.now, name)))

    # Calls from the library

    def apply(self, batch: list[library.Committed]) -> None:
        for index, command, id in batch:
            value = self.store.apply(index, Command(*json.loads(command)))
            self.observe()
            if id:  # the command is durable in the log, so its answer needn't wait for the flush
                pipe.answer(id, pipe.NO_MATCH if value is None else pipe.DONE, value or "", index)
        self.store.flush()

    def dropped(self, id: int) -> None:
        pipe.refuse(id, self.leader)

    def abandoned(self, id: int) -> None:
        pipe.answer(id, pipe.UNKNOWN)

    def snapshot(self) -> str:
        return self.store.snapshot()

    def restore(self, index: int, state: str) -> None:
        self.store.restore(index, state)
        self.observe()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Pass this program to whitewater --raft-command.")
    parser.add_argument("--mistake", choices=MISTAKES,
                        help="; ".join(f"{name}: {text}" for name, text in MISTAKES.items()))
    Service.mistake = parser.parse_args().mistake
    pipe.serve("service.py", "1", Service)
