"""Passes each kind of event to its method of the adapter. whitewater.h explains the kinds."""
import struct

from . import _running
from ._node import Node
from ._pipe import Fields
from ._requests import Request, RequestKind
from ._status import Change, members_from

EVENT = struct.Struct("<6Q")  # the server, kind, peer, time, ID, and the size of the data


def step(nodes: dict[int, Node], fields: Fields) -> None:
    """Reads an event, moves the server's clock to its time, and runs the server until it is idle.

    The fields `peer` and `id` depend on the kind. In a change of members, `peer` is 1 if the change
    is joint. In a snapshot, `id` is its index.
    """
    handle, kind, peer, now_us, id, size = fields.numbers(EVENT)
    node = nodes[handle]
    data, node.apply_delay_us = fields.take(size), fields.number()
    invoke = node.invoker.invoke

    def deliver() -> None:
        match kind:
            case 1:  # WW_TICK
                node.ticker.tick()
            case 2:  # WW_MESSAGE
                node.network.receive(peer, data)
            case 3:  # WW_SAVED
                for save in node.start.disk._finish_saves(id if peer else 0, id):
                    invoke("saved", save)
            case 4:  # WW_PROPOSE
                invoke("propose", id, data)
            case 5:  # WW_READ
                invoke("read", id)
            case 6:  # WW_CHANGE_MEMBERS
                invoke("change_members", members_from(Fields(data).pairs()), bool(peer))
            case 7:  # WW_TRANSFER_LEADERSHIP
                invoke("transfer_leadership", peer)
            case 8:  # WW_SNAPSHOT_TAKEN
                invoke("snapshot_taken", id, data)
            case 9:  # WW_CHANGE_STEP
                changes = {server: Change(code) for server, code in Fields(data).pairs().items()}
                invoke("change_step", changes, bool(peer))
            case 11:  # WW_SHUT_DOWN
                invoke("shut_down")
            case 12:  # WW_REQUEST
                parts = Fields(data)
                request = Request(RequestKind(parts.number()), key=parts.data(),
                                  value=parts.data(), expected=parts.data())
                invoke("request", id, request)
            case 13:  # WW_OPERATION
                invoke("operate", data.decode(), id)
            case 14:  # WW_PEER_ENDED
                node.network.peer_ended(peer, id)

    _running.switch_to(node)
    node.clock.advance_to(now_us)
    node.run(deliver)
