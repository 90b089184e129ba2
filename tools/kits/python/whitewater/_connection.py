"""A connection like that of TCP, on top of messages that keep their order but can be lost.

Each end has an epoch, which grows when it restarts or breaks the connection. A packet names both
epochs, and counts the messages before it. So a message never arrives after a lost one, unless both
ends have been told of a new connection.
"""
import struct

from ._invoker import Invoker
from ._message import Message, MessageKind, transmit
from ._mistakes import mistake

HEADER = struct.Struct("<QQQ")
PROBE = Message(b"", MessageKind.PLAIN, text="probe of the connection")
RESET_BITS = 32  # an epoch counts resets in these low bits, and has the incarnation above them
LONGEST_SILENCE = 4  # a connection breaks after this many election timeouts without a packet


class Connection:
    def __init__(self, invoker: Invoker, peer: int) -> None:
        self.start, self.loop, self.invoke = invoker.start, invoker.loop, invoker.invoke
        self.epoch, self.peers_epoch = self.start.incarnation << RESET_BITS, 0
        self.peer, self.is_open = peer, False
        self.sent = self.received = 0
        self.heard_at = self.loop.clock.now
        self.timer = self.loop.call_soon(self.keep_alive)

    def header(self) -> bytes:
        return HEADER.pack(self.epoch, self.peers_epoch, self.sent)

    def keep_alive(self) -> None:
        """Sends a probe and plans the next one, or breaks a connection whose peer is silent."""
        silence = self.loop.clock.now - self.heard_at
        if self.is_open and silence > LONGEST_SILENCE * self.start.election_timeout_max:
            return self.reset()
        transmit(self.peer, PROBE, self.header())
        pause = self.start.election_timeout_max if self.is_open else self.start.heartbeat_interval
        self.timer.cancel()
        self.timer = self.loop.call_later(pause, self.keep_alive)

    def close(self) -> None:
        was_open, self.is_open = self.is_open, False
        self.sent = self.received = 0
        if was_open:
            self.invoke("disconnected", self.peer)

    def reset(self) -> None:
        """Breaks the connection. The peer notices that when it gets a packet of the new epoch."""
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
        """Returns the message in a packet, or b"" for a probe or a packet that must be dropped."""
        peers_epoch, epoch, sent = HEADER.unpack_from(packet)
        if peers_epoch < self.peers_epoch:
            return b""
        self.heard_at = self.loop.clock.now
        if peers_epoch > self.peers_epoch:
            self.peers_epoch = peers_epoch
            self.close()
        if epoch != self.epoch:  # the peer hasn't heard of our epoch yet
            self.keep_alive()
            return b""
        if sent != self.received:  # an earlier message was lost
            self.reset()
            return b""
        if not self.is_open:
            self.is_open = True
            self.keep_alive()
            self.invoke("connected", self.peer)
        if len(packet) > HEADER.size:  # probes aren't counted
            self.received += 1
        return packet[HEADER.size:]
