"""Passes each kind of event to its method of the adapter."""
from typing import TYPE_CHECKING

from ._pipe import Fields
from ._requests import Request, RequestKind
from ._status import Change, members_from

if TYPE_CHECKING:
    from ._node import Node


class Event:
    TICK = 1
    MESSAGE = 2
    SAVED = 3
    PROPOSE = 4
    READ = 5
    CHANGE_MEMBERS = 6
    TRANSFER_LEADERSHIP = 7
    SNAPSHOT_TAKEN = 8
    CHANGE_STEP = 9
    SHUT_DOWN = 11
    REQUEST = 12
    OPERATION = 13
    PEER_ENDED = 14

    def __init__(self, fields: Fields) -> None:
        self.kind, self.peer, self.now_us = fields.number(), fields.number(), fields.number()
        self.id, self.data, self.apply_delay_us = fields.number(), fields.data(), fields.number()

    def deliver(self, node: "Node") -> None:
        id, peer, data = self.id, self.peer, self.data
        match self.kind:
            case Event.TICK:
                node.tick()
            case Event.MESSAGE:
                node.network.receive(peer, data)
            case Event.SAVED:
                for save in node.start.disk._finish_saves(id):
                    node.invoke("saved", save)
            case Event.PROPOSE:
                node.invoke("propose", id, data)
            case Event.READ:
                node.invoke("read", id)
            case Event.CHANGE_MEMBERS:
                node.invoke("change_members", members_from(Fields(data).pairs()), bool(peer))
            case Event.TRANSFER_LEADERSHIP:
                node.invoke("transfer_leadership", peer)
            case Event.SNAPSHOT_TAKEN:
                node.invoke("snapshot_taken", id, data)
            case Event.CHANGE_STEP:
                changes = {id: Change(kind) for id, kind in Fields(data).pairs().items()}
                node.invoke("change_step", changes, bool(peer))
            case Event.SHUT_DOWN:
                node.invoke("shut_down")
            case Event.REQUEST:
                parts = Fields(data)
                kind = RequestKind(parts.number())
                node.invoke("request", id, Request(kind, parts.data(), parts.data(), parts.data()))
            case Event.OPERATION:
                node.invoke("operate", data.decode(), id)
            case Event.PEER_ENDED:
                node.network.peer_ended(peer, id)
