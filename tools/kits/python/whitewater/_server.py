"""The class from which an adapter derives, and the check that it has the methods it needs."""
import inspect
from collections.abc import Awaitable

from . import _checked as checked
from ._description import Needs, Raft, Supports
from ._disk import Save
from ._message import Message
from ._mistakes import closest, mistake, place_of
from ._requests import Request
from ._start import Start
from ._status import Change, Members, Status

Done = Awaitable[None] | None


class Server:
    """A server from its start until its next crash, which drops the object without any call.

    All methods but __init__ and status may be `async def`. Each call then runs in its own task.
    """

    def __init__(self, start: Start) -> None:
        """Creates the library's node from `start.disk`. The event loop is running already."""

    def status(self) -> Status:
        """Returns the server's state, and changes nothing. Every adapter needs it."""
        raise NotImplementedError

    def run(self) -> Done:
        """Runs once after __init__, for a library whose start or main loop must be awaited."""

    def tick(self) -> Done:
        """Runs when the clock has passed Status.next_tick."""

    def receive(self, sender: int, data: bytes, /) -> Done:
        """Gets what another server has passed to send()."""

    def respond(self, sender: int, data: bytes, /) -> Awaitable[Message | None] | Message | None:
        """Returns the reply to another server's call(), or None to let it time out."""

    def propose(self, id: int, command: bytes, /) -> Done:
        """Appends a client's command to the log, or calls refuse(id)."""

    def saved(self, save: Save, /) -> Done:
        """Learns that a save with wait=False is durable."""

    def connected(self, peer: int, /) -> Done:
        """Learns that a connection is open. With this method, messages travel as over TCP."""

    def disconnected(self, peer: int, /) -> Done:
        """Learns that a connection has broken. Until the next one, send() drops its messages."""

    def peer_ended(self, peer: int, incarnation: int, /) -> Done:
        """Learns that a peer's process has ended, but not its machine. For Supports.STREAMS."""

    def read(self, id: int, /) -> Done:
        """Calls serve_read(id, index) or refuse(id), now or later. For Supports.READS."""

    def snapshot_taken(self, index: int, state: bytes, /) -> Done:
        """Gets the state at `index`, to save as a snapshot if it wants. For Supports.SNAPSHOTS."""

    def change_members(self, wanted: Members, is_joint: bool, /) -> Done:
        """Begins the next change that leads to these members. For Supports.MEMBERSHIP."""

    def change_step(self, changes: dict[int, Change], is_joint: bool, /) -> Done:
        """Proposes these changes, by ID, as one entry. For Supports.PLANNED_CHANGES."""

    def transfer_leadership(self, to: int, /) -> Done:
        """Hands the leadership to the server `to`. For Supports.TRANSFER."""

    def shut_down(self) -> Done:
        """Closes the library, and then calls leave(). For Supports.SHUTDOWN."""

    def request(self, id: int, request: Request, /) -> Done:
        """Calls answer(id, ...) or refuse(id), now or later. For Supports.OWN_STATE."""

    def operate(self, name: str, random: int, /) -> Done:
        """Starts one of Raft.operations. `random` is a number for its choices."""


METHODS = {name: list(inspect.signature(method).parameters)
           for name, method in vars(Server).items() if inspect.isfunction(method)}


def defines(adapter: type[Server], name: str) -> bool:
    return getattr(adapter, name) is not getattr(Server, name)


def def_line(name: str) -> str:
    return f"`def {name}({', '.join(METHODS[name])})`"


def require(adapter: type[Server], name: str, reason: str) -> None:
    if defines(adapter, name):
        return
    problem = f"{adapter.__name__} has no method {name}, which {reason} needs"
    if similar := closest(name, vars(adapter).keys() - METHODS.keys()):
        mistake(f"{problem}; rename {similar}, or add {def_line(name)}",
                place_of(getattr(adapter, similar)))
    mistake(f"{problem}; add {def_line(name)}")


def check_methods(adapter: type[Server], raft: Raft) -> None:
    """Reports a mistake if a method has the wrong parameters, or a declared feature lacks one."""
    if not (isinstance(adapter, type) and issubclass(adapter, Server)):
        checked.wrong("the first argument of serve()", adapter,
                      "pass a class that derives from whitewater.Server")
    for name, parameters in METHODS.items():
        method = inspect.getattr_static(adapter, name)
        try:
            inspect.signature(method).bind(*parameters)
        except TypeError:
            mistake(f"Whitewater can't call {name} as it is; write {def_line(name)}, or give yours "
                    "another name", place_of(method))
        if name in ("__init__", "status") and inspect.iscoroutinefunction(method):
            mistake(f"{name} can't be async; await things in `async def run(self)` instead",
                    place_of(method))
    require(adapter, "status", "every adapter")
    needed = {Supports.OWN_STATE: "request", Supports.PLANNED_CHANGES: "change_step",
              Supports.TRANSFER: "transfer_leadership", Supports.SHUTDOWN: "shut_down"}
    if Supports.OWN_STATE not in raft.supports:
        require(adapter, "propose", "a client's command")
        needed[Supports.READS] = "read"
    if Supports.PLANNED_CHANGES not in raft.supports:
        needed[Supports.MEMBERSHIP] = "change_members"
    for feature, name in needed.items():
        if feature in raft.supports:
            require(adapter, name, str(feature))
    if raft.operations:
        require(adapter, "operate", "Raft.operations")
    if defines(adapter, "connected") and Needs.ORDERED_LINKS not in raft.needs:
        mistake("an adapter with the method connected has connections, which keep their order; "
                "pass needs=Needs.ORDERED_LINKS to whitewater.Raft")
