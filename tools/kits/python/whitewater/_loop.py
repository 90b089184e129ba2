"""An event loop for asyncio in simulated time. Each start of a server has its own."""
import asyncio
import heapq
import inspect
import itertools
import math
from collections import Counter, deque
from collections.abc import Callable, Iterator
from contextvars import Context
from types import FrameType
from typing import Any

from ._description import Raft
from ._exceptions import crash
from ._mistakes import is_user_code, place
from ._start import Start

GRACE_TIMEOUTS = 10  # election timeouts within which a failed task must be awaited
serial_numbers = itertools.count()
# Coroutines of canceled tasks. If they were freed, Python would warn that nobody awaited them.
kept_alive: list[object] = []


class StableHash:
    """Hashes by order of creation, so the sets from asyncio.wait() repeat from run to run."""

    def __init__(self, *arguments: Any, **keywords: Any) -> None:
        self.number = next(serial_numbers)
        super().__init__(*arguments, **keywords)

    def __hash__(self) -> int:
        return self.number


class Future(StableHash, asyncio.Future[Any]):
    pass


class GatheringFuture(Future, getattr(asyncio.tasks, "_GatheringFuture")):  # type: ignore[misc]
    pass


class Task(Future, asyncio.Task[Any]):
    def __init__(self, *arguments: Any, **keywords: Any) -> None:
        super().__init__(*arguments, **keywords)
        loop: Any = self.get_loop()
        loop.tasks[self] = None
        self.add_done_callback(loop.ended.append)

    def frames(self) -> Iterator[FrameType]:
        coroutine: Any = self.get_coro()
        while frame := getattr(coroutine, "cr_frame", None):
            yield frame
            coroutine = coroutine.cr_await

    def places(self) -> list[str]:
        """Returns the user's lines at which the task waits, the innermost first."""
        return [place(frame.f_code.co_filename, frame.f_lineno)
                for frame in self.frames() if is_user_code(frame)][::-1]

    def cancel(self, msg: Any = None) -> bool:
        # A leader starts a task for wait_for(heartbeat()), steps down, and cancels it before it has
        # begun. Then heartbeat() never runs, but nobody has forgotten an `await`.
        kept_alive.extend(value for frame in self.frames() for value in frame.f_locals.values()
                          if inspect.iscoroutine(value) and not value.cr_suspended)
        return super().cancel(msg)


class Loop(asyncio.BaseEventLoop):
    """The queues of callbacks and timers. The Node runs them."""

    def __init__(self, start: Start, raft: Raft) -> None:
        super().__init__()
        self.clock, self.expected_errors = start._clock, tuple(raft.expected_errors)
        self.grace_period = GRACE_TIMEOUTS * start.election_timeout_max
        self.ready: deque[asyncio.Handle] = deque()
        self.timers: list[tuple[float, int, asyncio.TimerHandle]] = []
        self.tasks: dict[Task, None] = {}  # an ordered set, which keeps unfinished tasks alive
        self.ended: list[Task] = []

    def time(self) -> float:
        return self.clock.read()

    def is_running(self) -> bool:
        return asyncio._get_running_loop() is self

    def call_soon[*Ts](self, callback: Callable[[*Ts], object], *args: *Ts,
                       context: Context | None = None) -> asyncio.Handle:
        self.ready.append(asyncio.Handle(callback, args, self, context))
        return self.ready[-1]

    call_soon_threadsafe = call_soon

    def call_at[*Ts](self, when: float, callback: Callable[[*Ts], object], *args: *Ts,
                     context: Context | None = None) -> asyncio.TimerHandle:
        timer = asyncio.TimerHandle(when, callback, args, self, context)
        heapq.heappush(self.timers, (when, next(serial_numbers), timer))
        return timer

    def add_signal_handler[*Ts](self, sig: int, callback: Callable[[*Ts], object],
                                *args: *Ts) -> None:
        """Does nothing, because a simulated server gets no signals."""

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        # A context with "handle" is a callback that has raised. The others come from finalizers,
        # and are ignored because the garbage collector decides when those run.
        if "handle" in context and not isinstance(context["exception"], self.expected_errors):
            crash(context["exception"])
        elif "handle" in context and self.get_exception_handler():
            super().call_exception_handler(context)

    def next_timer(self) -> float:
        while self.timers and self.timers[0][2].cancelled():
            heapq.heappop(self.timers)
        return self.timers[0][0] if self.timers else math.inf

    def release_timers(self) -> None:
        while self.next_timer() <= self.clock.now:
            self.ready.append(heapq.heappop(self.timers)[2])

    def check_ended_tasks(self) -> None:
        """Reports a failed task that nobody awaits. REQUIRES: no callback is ready.

        A candidate asks n2 and n3 in two tasks, and awaits them in turn. The second may time out
        while it still awaits the first. So errors of the network and the library's own classes get
        some time. A KeyError doesn't, or the stuck cluster would be reported in its place.
        """
        for task in self.ended:
            del self.tasks[task]
            if (error := self.unretrieved_error(task)) is not None:
                if type(error).__module__ == "builtins" and not isinstance(error, OSError):
                    crash(error)
                self.call_later(self.grace_period, self.check_again, task)
        self.ended.clear()

    def check_again(self, task: Task) -> None:
        if (error := self.unretrieved_error(task)) is not None:
            crash(error)

    def unretrieved_error(self, task: Any) -> BaseException | None:
        # The public Task.exception() would mark the error as retrieved.
        error = task._exception if task._log_traceback else None
        return None if isinstance(error, self.expected_errors) else error

    def stacks(self) -> str:
        stacks = Counter(", called from ".join(task.places()) for task in self.tasks)
        return "\n".join(f"{count} tasks wait at {stack}" if count > 1 else
                         f"a task waits at {stack}" for stack, count in stacks.items() if stack)
