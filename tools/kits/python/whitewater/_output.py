"""Puts what a library prints or logs into the trace, and notices the errors in it."""
import asyncio
import io
import logging
import sys
import time
import warnings
from typing import Any

from . import _running
from ._exceptions import crash
from ._mistakes import mistake, place
from ._pipe import pipe, text

ROUTINE_ERRORS = (TimeoutError, ConnectionError, asyncio.CancelledError)


class Trace(io.FileIO):
    """A stream that writes to the running server's trace, or else to standard error."""

    def write(self, data: Any) -> int:
        if (node := _running.node) is None:
            return super().write(data)
        if node.start.is_recorded:
            printed = node.unfinished_line + bytes(data).decode(errors="replace")
            *lines, node.unfinished_line = printed.split("\n")
            for line in lines:
                pipe.write(b"N", text(line))
        return len(data)


def log(logger: logging.Logger, record: logging.LogRecord) -> None:
    """Takes the place of all handlers, so each line shows once, and none goes to a real file."""
    node, error = _running.node, record.exc_info[1] if record.exc_info else None
    try:
        words = record.getMessage()  # even in an unrecorded run: a __str__ may change the state
    except Exception:  # logging never raises for a wrong format
        words = str(record.msg)
    print(f"{record.levelname} {record.name}: {words}" + (f": {error!r}" if error else ""))
    if node and error is not None and record.levelno >= logging.ERROR:
        if not isinstance(error, ROUTINE_ERRORS + node.loop.expected_errors):
            crash(error)


def never_awaited(coroutine: Any) -> None:
    if _running.node:
        origin = place(*coroutine.cr_origin[0][:2]) if coroutine.cr_origin else ""
        mistake(f"{coroutine.__qualname__}() was called but never ran; put `await` before the "
                "call, or pass it to asyncio.create_task()", origin)


def install() -> None:
    sys.stdout = sys.stderr = io.TextIOWrapper(
        Trace(2, "w", closefd=False), "utf-8", "backslashreplace", write_through=True)
    # LogRecord.relativeCreated counts from _startTime, which logging has taken from the real clock.
    setattr(logging, "_startTime", time.time_ns())
    logging.root.setLevel(logging.INFO)
    setattr(logging.Logger, "callHandlers", log)
    # The interpreter calls this for a coroutine that was never awaited, whatever the filters say.
    setattr(warnings, "_warn_unawaited_coroutine", never_awaited)
    sys.set_coroutine_origin_tracking_depth(1)
