"""A connection like that of TCP, on top of messages that keep their order but can be lost.

Each end has an epoch, which grows when it restarts or breaks the connection. A packet names both
epochs, and counts the messages before it. So a message never arrives after a lost one, unless both
ends have been told of a new connection.
"""
import struct
from typing import TYPE_CHECKING

from ._message import Message, MessageKind, transmit
from ._mistakes import mistake

if TYPE_CHECKING:
    from ._node import Node

HEADER = struct.Struct("<QQQ")
PROBE = Message(b"", MessageKind.PLAIN, text="probe of the connection")
LONGEST_SILENCE = 4  # election timeouts


class Connection:
    def __init__(self, node: "Node", peer: int) -> None:
        self.node, self.peer = node, peer
        self.epoch, self.peers_epoch = node.start.incarnation << 32, 0
        self.is_open = False
        self.sent = self.received = 0
        self.heard_at = node.clock.now
        self.timer = node.loop.call_soon(self.keep_alive)

    def header(self) -> bytes:
        return HEADER.pack(self.epoch, self.peers_epoch, self.sent)

    def keep_alive(self) -> None:
        start = self.node.start
        silence = self.node.clock.now - self.heard_at
        if self.is_open and silence > LONGEST_SILENCE * start.election_timeout_max:
            return self.reset()
        transmit(self.peer, PROBE, self.header())
        pause = start.election_timeout_max if self.is_open else start.heartbeat_interval
        self.timer.cancel()
        self.timer = self.node.loop.call_later(pause, self.keep_alive)

    def close(self) -> None:
        was_open, self.is_open = self.is_open, False
        self.sent = self.received = 0
        if was_open:
            self.node.invoke("disconnected", self.peer)

    def reset(self) -> None:
        self.epoch += 1
        self.close()
        self.keep_alive()

    def send(self, message: Message, header: bytes) -> None:
        if message.after_save:
            mistake("after_save would reorder a connection; send once the save is durable")
        if self.is_open:
            transmit(self.peer, message, self.header() + header)
            self.sent += 1

    def receive(self, packet: bytes) -> bytes:
        """Returns the message to deliver, or no bytes."""
        peers_epoch, epoch, sent = HEADER.unpack_from(packet)
        if peers_epoch < self.peers_epoch:
            return b""
        self.heard_at = self.node.clock.now
        if peers_epoch > self.peers_epoch:
            self.peers_epoch = peers_epoch
            self.close()
        if epoch != self.epoch:
            self.keep_alive()
            return b""
        if sent != self.received:
            self.reset()
            return b""
        if not self.is_open:
            self.is_open = True
            self.keep_alive()
            self.node.invoke("connected", self.peer)
        self.received += len(packet) > HEADER.size
        return packet[HEADER.size:]
