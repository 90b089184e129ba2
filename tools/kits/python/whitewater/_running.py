"""The server that is running, for which the kit's functions and the clock act."""
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ._node import Node

node: "Node | None" = None


def required() -> "Node":
    if node is None:
        raise RuntimeError("no server is running; move this call into a method of your Server")
    return node
