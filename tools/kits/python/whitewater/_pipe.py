"""Reads and writes the frames of the manual's formats.md, and gives each run its own process."""
import os
import signal
import struct
from collections.abc import Callable, Iterable
from typing import NoReturn

pack = struct.Struct("<Q").pack
ZERO = pack(0)  # also an empty list or text
HEAD = struct.Struct("<Ic")  # the size of a frame, which includes its letter, and that letter


def sized(data: bytes) -> bytes:
    return pack(len(data)) + data


def text(words: object) -> bytes:
    return sized(str(words).encode(errors="backslashreplace"))


def counted(items: Iterable[bytes]) -> bytes:
    listed = list(items)
    return pack(len(listed)) + b"".join(listed)


class Fields:
    """The fields of a frame, to be read one by one. Those that are missing are 0 or empty."""

    __slots__ = ("content", "position")

    def __init__(self, content: bytes) -> None:
        self.content, self.position = content, 0

    def number(self) -> int:
        self.position += 8
        return int.from_bytes(self.content[self.position - 8:self.position], "little")

    def numbers(self, layout: struct.Struct) -> tuple[int, ...]:
        """Reads several numbers at once. REQUIRES: none is missing."""
        self.position += layout.size
        return layout.unpack_from(self.content, self.position - layout.size)

    def data(self) -> bytes:
        return self.take(self.number())

    def take(self, size: int) -> bytes:
        self.position += size
        return self.content[self.position - size:self.position]

    def many[T](self, read_one: Callable[[], T]) -> list[T]:
        return [read_one() for _ in range(self.number())]

    def pairs(self) -> dict[int, int]:
        return dict(self.many(lambda: (self.number(), self.number())))


class Pipe:
    """The connection to Whitewater."""

    def __init__(self) -> None:
        self.is_open = False
        self.unread, self.answer = b"", bytearray()
        self.servers = 0  # the number of servers that have started, and not crashed

    def open(self) -> None:
        """Reserves standard input and output for frames, so not even code in C can use them."""
        self.input, self.output, self.is_open = os.dup(0), os.dup(1), True
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)

    def write(self, letter: bytes, *fields: bytes) -> None:
        content = b"".join(fields)
        self.answer += HEAD.pack(len(content) + 1, letter) + content

    def flush(self) -> None:
        while self.answer:
            del self.answer[:os.write(self.output, self.answer)]

    def read(self) -> tuple[bytes, Fields]:
        """Sends the answer, and returns the next frame. Ends the process if its work is done."""
        self.flush()
        # A frame is a size of four bytes, and then that many bytes: a letter and its fields.
        unread = self.unread
        while len(unread) < HEAD.size:
            unread += self.receive()
        size, letter = HEAD.unpack_from(unread)
        if len(unread) < (end := 4 + size):
            parts = bytearray(unread)
            while len(parts) < end:
                parts += self.receive()
            unread = bytes(parts)
        fields, self.unread = Fields(unread[HEAD.size:end]), unread[end:]
        if letter == b"B":  # a server boots
            self.servers += 1
        elif letter == b"C":  # a server crashes, which each one also does at the end of a run
            self.servers -= 1
        if letter == b"C" and self.servers == 0:
            # Returns the unread input to the parent, because it may hold the next run's first
            # frame.
            self.parent.write(letter + self.unread)
            self.parent.close()
            os._exit(0)
        return letter, fields

    def receive(self) -> bytes:
        return os.read(self.input, 1 << 16) or os._exit(0)

    def fork(self) -> bool:
        """Returns True in a child for one run. The parent waits for it, and returns False.

        A library may number its requests with a global counter. Without a new process, a seed would
        then send other bytes in a search than in its replay.
        """
        from_child, to_parent = os.pipe()
        if (child := os.fork()) == 0:
            os.close(from_child)
            self.parent = open(to_parent, "wb")
            return True
        os.close(to_parent)
        with open(from_child, "rb") as rest:
            has_finished = rest.read(1) == b"C"
            self.unread, self.servers = rest.read(), 0
        if (code := os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])) < 0:
            signal.raise_signal(-code)
        if not has_finished:
            os._exit(code)
        return False

    def abandon_run(self, sentence: str) -> NoReturn:
        """Answers all further events with this error, since a library could catch exceptions."""
        self.answer.clear()
        letter = b"E"
        while True:
            if letter in b"BE":
                self.write(b"E", text(sentence))
                self.write(b"D")
            elif letter != b"C":
                self.write(letter)
            letter, _ = self.read()


pipe = Pipe()
