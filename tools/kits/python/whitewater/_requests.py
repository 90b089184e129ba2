"""The types for a state machine of your own, which the manual's storage.md explains.

With Supports.OWN_STATE, a server gets requests instead of commands, and answers them itself:

    async def request(self, id, request):
        if request.kind is ww.RequestKind.PUT:
            index = await self.store.put(request.key, request.value)
            ww.answer(id, ww.Outcome.DONE, index=index)
        ...
"""
from dataclasses import dataclass
from enum import Enum, Flag


class RequestKind(Flag):
    """The operation that a client requests on one key."""

    GET = 1
    PUT = 2
    DELETE = 4
    APPEND = 8
    CAS = 16


@dataclass(frozen=True)
class Request:
    """A client's request. APPEND takes a missing key for an empty one."""

    kind: RequestKind
    key: bytes
    value: bytes
    expected: bytes  # CAS writes only if the key exists, and has this value


class Outcome(Enum):
    """The result of a request, for answer()."""

    DONE = 1
    NO_MATCH = 2  # a get has found no such key, or a cas has not found the expected value
    UNKNOWN = 3  # the request may have taken effect, or may still


@dataclass(frozen=True)
class Watch:
    """A subscriber that must see each position once and in order."""

    subscriber: int  # your number for it, from 1 on; don't reuse one until the server restarts
    first_position: int = 0  # the position that it must see first; 0: any
