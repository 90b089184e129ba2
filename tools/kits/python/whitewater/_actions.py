"""The actions of a server, apart from writes to its disk.

Each function acts for the server that is running, so call it only from that server's methods,
tasks, and callbacks. Actions take effect in the order of the calls, and a crash can fall between
any two:

    def propose(self, id, command):
        if not self.node.submit(command):
            ww.refuse(id, self.node.leader)
"""
import asyncio

from . import _checked as checked, _running
from ._disk import Disk
from ._message import Message
from ._mistakes import mistake
from ._pipe import pack, pipe, text
from ._requests import Outcome, Watch
from ._server import require
from ._status import Status


def act(letter: bytes, *fields: bytes) -> None:
    _running.required()
    pipe.write(letter, *fields)


def send(to: int, message: Message) -> None:
    """Sends a message to another server's receive(). It can be lost, late, or doubled."""
    node = _running.required()
    if not node.network.has_receive:
        require(node.invoker.adapter, "receive", "send()")
    node.network.send(to, message)


async def call(to: int, request: Message, timeout: float | None = None) -> bytes:
    """Returns the data of another server's reply. Only a restart can make it respond twice.

    Raises TimeoutError after `timeout` seconds. Without one, a lost message lets it wait forever.
    """
    node = _running.required()
    require(node.invoker.adapter, "respond", "call()")
    async with asyncio.timeout(timeout):
        return await node.network.call(to, request)


def connect(peer: int) -> None:
    """Keeps a connection to a server that isn't among the initial members."""
    node = _running.required()
    require(node.invoker.adapter, "connected", "connect()")
    node.network.check_peer(peer)
    node.network.connection(peer)


def apply(index: int, command: bytes) -> None:
    """Applies a committed command. Call it once for each, in order, and again after a restart."""
    if command is None or command == b"":
        checked.wrong("the command", command, "skip the entries that no client has proposed")
    act(b"A", checked.index("the index", index), checked.data("the command", command))
    if (node := _running.required()).awaits_first_apply:
        node.awaits_first_apply = False
        check_first_apply(node.start.disk, index, command)


def check_first_apply(disk: Disk, index: int, command: bytes) -> None:
    """Rejects an index that is off by one, or a command that was mangled as text."""
    before, saved, after = (b"".join(entry.data for entry in disk.entries(i, i + 1))
                            for i in (index - 1, index, index + 1))
    if command != saved and command in (before, after):
        mistake(f"this command was saved as entry {index + (1 if command == after else -1)}, not "
                f"{index}; count entries from 1, and include the no-ops")
    if command != saved and command in (str(saved).encode(), saved.decode("latin-1").encode()):
        mistake('this command has changed since it was saved; commands are binary, so use '
                '.decode("latin-1") and .encode("latin-1")')


def apply_delay() -> float:
    """Returns how long committed entries must now wait for apply(). For Supports.LATE_APPLYING."""
    node = _running.required()
    return node.clock.duration(node.apply_delay_us)


def refuse(id: int, leader: int | None = None) -> None:
    """Promises that a proposal, read, or request never takes effect. `leader` might accept it."""
    act(b"X", checked.number("the ID", id), checked.server_or_none("the leader", leader))


def serve_read(id: int, index: int) -> None:
    """Lets Whitewater answer the read `id` once this server has applied entry `index`."""
    act(b"R", checked.number("the ID", id), checked.number("the index", index))


def take_snapshot(index: int) -> None:
    """Asks for a call of Server.snapshot_taken(), with this index or a later one."""
    act(b"T", checked.number("the index", index))


def state(index: int) -> bytes:
    """Returns the state for a snapshot. Call it when exactly the log up to `index` is applied."""
    act(b"Q", checked.number("the index", index))
    return pipe.read()[1].data()


def restore(index: int, state: bytes) -> None:
    """Replaces the applied state by that of another server's snapshot. Save the snapshot, too."""
    act(b"L", checked.index("the index", index), checked.data("the state", state))


def snapshot_fails() -> bool:
    """Returns True if a fault makes the state machine fail this snapshot.

    Ask where your Raft calls it, and raise. If you don't ask, the fault ends the process instead.
    """
    act(b"H", pack(1))
    return bool(pipe.read()[1].number())


def restore_fails() -> bool:
    """Does the same as snapshot_fails() for loading a snapshot."""
    act(b"H", pack(2))
    return bool(pipe.read()[1].number())


def answer(id: int, outcome: Outcome, value: bytes = b"", index: int = 0) -> None:
    """Answers a request. `value` is what a get has found, and `index` that of a write's entry."""
    act(b"W", checked.constant("the outcome", outcome, Outcome), checked.number("the ID", id),
        checked.data("the value", value), checked.number("the index", index))


def observe(sequence: str, position: int, data: bytes | None, watch: Watch = Watch(0)) -> None:
    """Reports data that all servers must agree on. None: `watch` has seen all up to `position`."""
    checked.instance("the watch", watch, Watch)
    act(b"V", text(sequence), checked.number("the position", position),
        checked.data("the data", b"" if data is None else data),
        checked.number("Watch.subscriber", watch.subscriber),
        checked.number("Watch.first_position", watch.first_position), pack(data is None))


def report(status: Status | None = None) -> None:
    """Reports the status in the middle of a call, as after a commit and before stepping down."""
    node = _running.required()
    node.report(node.invoker.status() if status is None
                else checked.instance("the status", status, Status))


def warn(sentence: str) -> None:
    """Adds a warning to the result of the run."""
    act(b"C", text(sentence))


def fail(reason: str) -> None:
    """Reports a fatal error of the library as a finding. The server gets no more calls."""
    act(b"F", text(reason))
    _running.required().has_ended = True


def formed() -> None:
    """Says that this server has seen all initial members join. For Supports.FORMS_CLUSTER."""
    act(b"I")


def leave() -> None:
    """Ends the server, as after its removal. That is no finding."""
    act(b"G")
    _running.required().has_ended = True
