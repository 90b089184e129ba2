"""The server that is running, for which the kit's functions and the clock act."""
from . import _checked as checked, _disk, _mistakes
from ._node import Node

node: Node | None = None


def switch_to(new: Node | None) -> None:
    global node
    node = new
    _disk.writable = new.start.disk if new else None
    _mistakes.last_method = last_method if new else None


def last_method() -> object:
    return required().invoker.last_method


def required() -> Node:
    return node or checked.while_running(node)
