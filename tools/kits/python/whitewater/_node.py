"""One start of a server: it runs the adapter until that is idle, and reports its status."""
import asyncio
import math
import random
import sys
from collections.abc import Callable
from contextvars import copy_context

from ._description import Raft
from ._disk import EntryKind
from ._invoker import Invoker
from ._loop import Loop
from ._mistakes import mistake, place_of
from ._network import Network
from ._pipe import Fields, pack, pipe, text
from ._server import Server, defines, require
from ._start import Start
from ._status import CANDIDATE, Role, Status, checked_time, encode_status

MOST_CALLBACKS = 50_000  # more in one event mean that the adapter's tasks never wait
MOST_OVERDUE_TICKS = 1000  # more in a row mean that Status.next_tick is stuck in the past
MOST_EARLY_ELECTIONS = 9  # more within the first timeout suggest a wrong unit of time
MICROSECOND = 1e-6
LONGEST_WAIT = 100  # in election timeouts; a timer further away suggests a wrong unit of time
UNITS = ("times count seconds, so divide milliseconds by 1000, or pass your library's "
         "fixed_election_timeout to whitewater.Raft")


class Ticker:
    """Calls Server.tick() when it is due, and notices an adapter that confuses units of time."""

    def __init__(self, invoker: Invoker) -> None:
        self.invoker, self.adapter = invoker, invoker.adapter
        self.start, self.clock = invoker.start, invoker.loop.clock
        self.next_tick, self.tick_lag, self.overdue_ticks = math.inf, 0.0, 0
        self.first_timeout = self.clock.now + self.start.election_timeout_min
        self.early_terms: set[int] = set()
        self.has_tick = defines(self.adapter, "tick")

    def tick(self) -> None:
        # If the tick isn't due yet, an asyncio timer has woken the server.
        if (lag := self.clock.now - self.next_tick) >= 0:
            self.next_tick = math.inf
            # A server that ticks every 10 ms is paused for 20 s. Its next 2,000 ticks are overdue,
            # but each by less than the last. Only a tick that doesn't catch up counts.
            if lag > self.tick_lag - MICROSECOND:
                self.overdue_ticks += 1
            self.tick_lag = lag
            self.invoker.invoke("tick")

    def plan_tick(self, time: float | None) -> None:
        """Notes Status.next_tick. Reports a mistake if it is far away, or stays in the past."""
        if time == self.next_tick and self.clock.now < self.next_tick < math.inf:
            self.overdue_ticks = 0
            return  # most events leave it as it is
        self.next_tick = math.inf if time is None else checked_time("Status.next_tick", time)
        if time is not None and not self.has_tick:
            require(self.adapter, "tick", "Status.next_tick")
        if self.is_too_far(self.next_tick):
            mistake(f"Status.next_tick is more than {LONGEST_WAIT} election timeouts away; {UNITS}")
        if self.next_tick > self.clock.now:
            self.overdue_ticks = 0
        elif self.overdue_ticks > MOST_OVERDUE_TICKS:
            mistake("Status.next_tick stays in the past; let tick() move it to a later time",
                    place_of(self.adapter.tick))

    def is_too_far(self, time: float) -> bool:
        return LONGEST_WAIT * self.start.election_timeout_max < time - self.clock.now < math.inf

    def check_election_rate(self, status: Status) -> None:
        """Notices a library that has taken 0.15 seconds for 0.15 milliseconds."""
        if status.role is CANDIDATE and self.clock.now < self.first_timeout:
            self.early_terms.add(status.term)
            if len(self.early_terms) > MOST_EARLY_ELECTIONS:
                mistake(f"this server has started {len(self.early_terms)} elections within its "
                        "first timeout; if your library counts milliseconds, multiply the seconds "
                        "of Start by 1000", place_of(self.adapter.__init__))


class Node:
    def __init__(self, adapter: type[Server], raft: Raft, fields: Fields) -> None:
        self.start = Start(fields, raft)
        self.apply_delay_us = fields.number()
        self.clock, self.loop = self.start._clock, Loop(self.start, raft)
        self.invoker, self.context = Invoker(adapter, self.start, self.loop), copy_context()
        self.network, self.ticker = Network(self.invoker), Ticker(self.invoker)
        # random.seed(1) in a library must not make its UUIDs repeat, so there are two generators.
        self.random = random.Random(self.start.seed)
        self.entropy = random.Random(self.random.getrandbits(64))
        self.stalled_until = 0.0
        self.awaits_first_apply = self.start.incarnation == 1 and not defines(adapter, "request")
        self.reported, self.unfinished_line, self.has_ended = b"", "", False

    def boot(self) -> None:
        self.run(self.create_server)
        if self.start.incarnation == 1 and self.start.id in self.start.members.voters:
            self.check_first_timeout()

    def create_server(self) -> None:
        self.invoker.create_server()
        if self.network.has_connections:
            for peer in self.start.peers:
                self.network.connection(peer)

    def run(self, callback: Callable[[], None]) -> None:
        """Runs the callback, the timers that are due, and all that follows from them."""
        asyncio._set_running_loop(self.loop)
        # An async generator keeps the hook of its first iteration, so its own loop closes it.
        sys.set_asyncgen_hooks(finalizer=getattr(self.loop, "_asyncgen_finalizer_hook"))
        self.loop.call_soon(callback, context=self.context)
        if self.loop.timers:
            self.loop.release_timers()
        ready, count = self.loop.ready, 0
        while ready and not self.has_ended and self.clock.now >= self.stalled_until:
            self.clock.readings = 0
            if not (handle := ready.popleft()).cancelled():
                handle._run()
            if (count := count + 1) > MOST_CALLBACKS:
                mistake("the tasks never wait, so simulated time can't pass; in a polling loop, "
                        "sleep for more than 0 seconds", self.place_of_task())
            # A leader may commit in one task, and step down in the next. The checks must see both
            # states, so each callback is followed by a report. The first event is an exception,
            # because Server.run() may not yet have created the objects that status() reads.
            if ready and self.reported and not self.has_ended:
                self.report(self.invoker.status())
                self.stall_by_chance()
        if not ready and self.loop.ended:
            self.loop.check_ended_tasks()
        self.finish_answer()

    def stall_by_chance(self) -> None:
        if self.start._stall_chance and self.entropy.random() < self.start._stall_chance:
            duration_us = self.entropy.randint(0, self.start._longest_stall_us)
            self.stalled_until = self.clock.now + self.clock.duration(duration_us)
            pipe.write(b"Z", pack(duration_us), text("the event loop"))

    def report(self, status: Status) -> None:
        self.reported = encode_status(status, self.start._ids, self.clock, 0)
        pipe.write(b"P", self.reported)

    def finish_answer(self) -> None:
        """Ends the answer to an event with the status, and with the time of the next wake-up."""
        if self.unfinished_line:
            print()
        if not (self.has_ended and self.reported):  # a closed library may have no status
            status = self.invoker.status()
            self.ticker.plan_tick(status.next_tick)
            deadline = min(self.ticker.next_tick, self.loop.next_timer())
            # Callbacks are still ready only if the loop has stalled.
            wake = self.stalled_until if self.loop.ready else deadline
            wake_us = 0 if wake == math.inf else self.clock.just_after(wake)
            self.reported = encode_status(status, self.start._ids, self.clock, wake_us)
            self.ticker.check_election_rate(status)
            if self.awaits_first_apply:
                self.check_applying(status)
        pipe.write(b"D", self.reported)

    def check_applying(self, status: Status) -> None:
        if status.applied_index and not self.start.disk.snapshot:
            applied = self.start.disk.entries(stop=status.applied_index + 1)
            if any(entry.kind is EntryKind.COMMAND for entry in applied):
                mistake("Status.applied_index covers a command that apply() hasn't got; call "
                        "whitewater.apply() first, or no client gets an answer")

    def check_first_timeout(self) -> None:
        """Reports a mistake if a new voter has no timer that could start an election."""
        if (self.ticker.next_tick < math.inf or self.has_ended
                or self.invoker.status().role is not Role.FOLLOWER):
            return
        if self.ticker.is_too_far(self.loop.next_timer()):
            mistake(f"the first timer is more than {LONGEST_WAIT} election timeouts away; {UNITS}",
                    self.place_of_task())
        if self.ticker.has_tick and not self.loop.tasks:
            mistake("this status has no next_tick, so tick() is never called; set it to your "
                    "library's next deadline")

    def place_of_task(self) -> str:
        """Returns the line of a task that is about to run, or else that of the first task."""
        tasks = sorted(self.loop.tasks, key=lambda task: getattr(task, "_fut_waiter") is not None)
        return next((place for task in tasks for place in task.places()),
                    place_of(self.invoker.adapter.__init__))
