"""Names the line at which an event is stuck, before Whitewater kills the program for that."""
import os
import signal
import traceback
from types import FrameType

from . import _running
from ._mistakes import is_user_code, place

INTERVAL_SECONDS = 1.0
MOST_LINES = 3


class Watchdog:
    """A real timer. It only writes to standard error, so a slow machine can't change a run."""

    def __init__(self) -> None:
        self.event = 0  # counts the frames from Whitewater
        self.previous_event = self.reported_event = -1
        signal.signal(signal.SIGALRM, self.check)
        signal.setitimer(signal.ITIMER_REAL, INTERVAL_SECONDS, INTERVAL_SECONDS)

    def check(self, number: int, frame: FrameType | None) -> None:
        if _running.node and self.event == self.previous_event != self.reported_event:
            self.reported_event = self.event
            lines = [place(caller.f_code.co_filename, line)
                     for caller, line in traceback.walk_stack(frame) if is_user_code(caller)]
            os.write(2, f"the server is stuck at {', called by '.join(lines[:MOST_LINES])}; look "
                     "for an endless loop, or for a lock that it already holds\n".encode())
        self.previous_event = self.event
