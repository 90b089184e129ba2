"""A server's messages, and its calls on top of them, which can be lost, late, or doubled."""
import asyncio
import struct

from . import _checked as checked
from ._connection import RESET_BITS, Connection
from ._invoker import Invoker
from ._message import Message, transmit
from ._mistakes import mistake
from ._server import defines

ONE_WAY, REQUEST, REPLY = b"m", b"?", b"!"  # the first byte of a message
CALL_ID = struct.Struct("<IQ")  # incarnation and count, so a restart ignores old replies


class Network:
    def __init__(self, invoker: Invoker) -> None:
        self.invoker, self.call_count = invoker, 0
        self.open_calls: dict[bytes, asyncio.Future[bytes]] = {}
        self.seen_calls: set[tuple[int, bytes]] = set()
        self.connections: dict[int, Connection] = {}
        self.has_connections = defines(invoker.adapter, "connected")
        self.has_receive = defines(invoker.adapter, "receive")

    def check_peer(self, peer: int) -> None:
        checked.server("the receiver", peer)
        if peer == self.invoker.start.id:
            mistake("a server can't send to itself; skip it, or hand this message straight back, "
                    "or declare Needs.NEW_PROCESS if your servers share global variables")

    def connection(self, peer: int) -> Connection:
        if peer not in self.connections:
            self.connections[peer] = Connection(self.invoker, peer)
        return self.connections[peer]

    def send(self, to: int, message: Message, header: bytes = ONE_WAY) -> None:
        self.check_peer(to)
        checked.instance("the message", message, Message)
        if self.has_connections:
            self.connection(to).send(message, header)
        else:
            transmit(to, message, header)

    async def call(self, to: int, request: Message) -> bytes:
        self.call_count += 1
        id = CALL_ID.pack(self.invoker.start.incarnation, self.call_count)
        self.send(to, request, REQUEST + id)
        self.open_calls[id] = self.invoker.loop.create_future()
        try:
            return await self.open_calls[id]
        finally:
            del self.open_calls[id]

    def receive(self, sender: int, packet: bytes) -> None:
        """Delivers a message, a request, or a reply. Drops a repeated request, and a late reply."""
        if self.has_connections:
            packet = self.connection(sender).receive(packet)
        mark, data = packet[:1], packet[1:]
        if mark == ONE_WAY:
            return self.invoker.invoke("receive", sender, data)
        id, data = data[:CALL_ID.size], data[CALL_ID.size:]
        if mark == REQUEST and (sender, id) not in self.seen_calls:
            self.seen_calls.add((sender, id))
            self.invoker.invoke("respond", sender, data,
                                on_result=lambda reply: self.send(sender, reply, REPLY + id))
        elif mark == REPLY and id in self.open_calls and not self.open_calls[id].done():
            self.open_calls[id].set_result(data)

    def peer_ended(self, peer: int, incarnation: int) -> None:
        connection = self.connections.get(peer)
        if connection and connection.peers_epoch >> RESET_BITS == incarnation:
            connection.reset()
        self.invoker.invoke("peer_ended", peer, incarnation)
