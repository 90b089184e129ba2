"""Encodes the values that an adapter passes, and explains those that are wrong."""
import inspect
import reprlib
import struct
from enum import Enum
from typing import Any, NoReturn

from ._mistakes import mistake
from ._pipe import ZERO, pack, sized

NUMBER_LIMIT = 1 << 61
ADD_ONE_HINT = "if your log begins at index 0, add 1 to each index"


def wrong(name: str, value: object, remedy: str) -> NoReturn:
    if inspect.isawaitable(value):
        mistake(f"{name} is a {type(value).__name__}; put `await` before the call that returns it")
    if inspect.isroutine(value):
        mistake(f"{name} is the function {value.__name__}; add () to call it")
    is_plain = value is None or type(value) in (bool, int, float, str, bytes, tuple, list, dict)
    shown = reprlib.repr(value) if is_plain else f"of the class {type(value).__name__}"
    mistake(f"{name} is {shown}; {remedy}")


def instance[T](name: str, value: object, kind: type[T]) -> T:
    if isinstance(value, kind):
        return value
    wanted = ("" if kind.__module__ == "builtins" else "whitewater.") + kind.__name__
    if issubclass(kind, Enum):
        wanted += f", such as {kind.__name__}.{next(iter(kind.__members__))}"
    wrong(name, value, f"make it a {wanted}")


def while_running[T](part_of_server: T | None) -> T:
    if part_of_server is None:
        raise RuntimeError("no server is running; move this call into a method of your Server")
    return part_of_server


def constant(name: str, value: object, kind: type[Enum]) -> bytes:
    return pack((value if isinstance(value, kind) else instance(name, value, kind))._value_)


def number(name: str, value: object) -> bytes:
    if isinstance(value, int) and 0 <= value < NUMBER_LIMIT:
        return pack(value)
    if value is None or value == -1:
        wrong(name, value, "use 0 for none" + (f", and {ADD_ONE_HINT}" if "index" in name else ""))
    wrong(name, value, "make it an int from 0 to 2**61 - 1")


class Numbers:
    """Encodes several fields at once, because a call of number() for each would be slow."""

    def __init__(self, *names: str) -> None:
        self.names, self.pack = names, struct.Struct(f"<{len(names)}Q").pack

    def encode(self, *values: Any) -> bytes:
        try:
            if max(values) < NUMBER_LIMIT:
                return self.pack(*values)
        except (TypeError, struct.error):
            pass
        return b"".join(map(number, self.names, values))


def index(name: str, value: object) -> bytes:
    """Encodes the index of an entry that exists."""
    if value is None or value == 0 or value == -1:
        wrong(name, value, f"entries count from 1, so {ADD_ONE_HINT}")
    return number(name, value)


def server(name: str, value: object) -> bytes:
    if isinstance(value, int) and 0 < value < 64:
        return pack(value)
    wrong(name, value, "use a server's ID, an int that counts from 1, as in start.peers")


def server_or_none(name: str, value: object) -> bytes:
    if value is None:
        return ZERO
    if value == 0 or value == -1:
        wrong(name, value, "use None for nobody, and if your servers count from 0, add 1 to each")
    return server(name, value)


def raw(name: str, value: object) -> bytes:
    if isinstance(value, (bytes, bytearray, memoryview)):
        return bytes(value)
    # A command is binary, so only latin-1 turns it into a str and back.
    means = '.encode("latin-1")' if isinstance(value, str) else "pickle.dumps()"
    wrong(name, value, 'use b"" for no bytes' if value is None else f"make it bytes, with {means}")


def data(name: str, value: object) -> bytes:
    return sized(raw(name, value))


def seconds(name: str, value: object) -> float:
    if isinstance(value, (int, float)) and value >= 0:
        return value
    wrong(name, value, "make it a number of seconds that isn't negative")


def as_list(name: str, value: Any) -> list[Any]:
    if isinstance(value, (str, bytes)) or not hasattr(value, "__iter__"):
        wrong(name, value, "make it a list")
    return list(value)
