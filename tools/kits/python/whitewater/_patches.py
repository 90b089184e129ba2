"""Lets Python's clocks and random numbers follow the simulation, before a library imports them."""
import asyncio
import datetime
import gc
import os
import random
import resource
import signal
import sys
import threading
import time
import uuid
from collections.abc import Callable
from functools import partial
from typing import Any

from . import _running
from ._clock import YEAR_2000
from ._loop import Future, GatheringFuture, Task

LOWEST_PROCESS_ID = 5_000_000  # Linux has none that high, so no real process shares it
THREAD_ID = LOWEST_PROCESS_ID

# The generator for a module that draws while it is imported, when no server runs. With
# Needs.NEW_PROCESS, each start has another seed.
IMPORT_SEED = os.environ.get("WHITEWATER_START_SEED", "")
import_random = random.Random(IMPORT_SEED)


def now(clock_id: int = 0) -> float:
    return _running.node.clock.read() if _running.node else YEAR_2000


def urandom(size: int, flags: int = 0) -> bytes:
    return (_running.node.entropy if _running.node else import_random).randbytes(size)


def process_id() -> int:
    seed = _running.node.start.seed if _running.node else int(IMPORT_SEED or 0)
    return LOWEST_PROCESS_ID + seed % 1_000_000


def draw(name: str, *arguments: Any, **keywords: Any) -> Any:
    generator = _running.node.random if _running.node else import_random
    return getattr(generator, name)(*arguments, **keywords)


class LoopOfRunningServer:
    """The loop for a module that asks during its import, as in `def f(loop=get_event_loop())`."""

    def __getattr__(self, name: str) -> Any:
        return getattr(_running.required().loop, name)


def event_loop() -> object:
    return _running.node.loop if _running.node else LoopOfRunningServer()


def replacements() -> dict[object, Callable[..., object]]:
    """Returns the simulated stand-in for each function of Python that a run must not depend on."""
    strftime, asctime, as_completed = time.strftime, time.asctime, asyncio.as_completed
    kill, getpid = os.kill, os.getpid
    table: dict[object, Callable[..., object]] = {
        time.strftime: lambda format, when=None: strftime(format, when or time.localtime()),
        time.asctime: lambda when=None: asctime(when or time.localtime()),
        os.times: lambda: os.times_result((now(), 0.0, 0.0, 0.0, now())),
        os.urandom: urandom,
        os.getrandom: urandom,
        os.getpid: process_id,
        os.getppid: lambda: 1,
        os.kill: lambda pid, number: kill(getpid() if pid == process_id() else pid, number),
        resource.getrusage: lambda who: resource.struct_rusage((now(), 0.0) + (0,) * 14),
        threading.get_native_id: process_id,
        threading.get_ident: lambda: THREAD_ID,
        # The C library would take THREAD_ID for an address.
        signal.pthread_kill: lambda thread, number: kill(getpid(), number),
        time.pthread_getcpuclockid: lambda thread: time.CLOCK_THREAD_CPUTIME_ID,
        uuid.getnode: lambda: process_id() | 1 << 40,  # that bit marks an address that is no MAC
        asyncio.eager_task_factory: asyncio.create_eager_task_factory(Task),
        asyncio.get_event_loop: event_loop,
        asyncio.new_event_loop: event_loop,
        asyncio.set_event_loop: lambda loop: None,
        # asyncio's own as_completed() puts coroutines into a set, so their addresses would decide
        # their order.
        asyncio.as_completed: lambda fs, *, timeout=None: as_completed(
            [asyncio.ensure_future(awaitable) for awaitable in fs], timeout=timeout),
    }
    for name in "time", "monotonic", "perf_counter", "process_time", "thread_time", "clock_gettime":
        table[getattr(time, name)] = now
        table[getattr(time, name + "_ns")] = lambda clock_id=0: round(now() * 1e6) * 1000
    for convert in time.gmtime, time.localtime, time.ctime:
        table[convert] = lambda when=None, real=convert: real(now() if when is None else when)
    if ssl := sys.modules.get("ssl"):
        table[ssl.RAND_bytes] = urandom
    for name in random.__all__:
        if hasattr(random.Random, name):
            table[getattr(random, name)] = partial(draw, name)
    return table


def replace_everywhere(table: dict[object, Callable[..., object]]) -> None:
    """Replaces functions in each module that has imported them, such as os.urandom in random."""
    # After `class Node: clock = time.time`, node.clock() would pass `self` to a plain function, but
    # not to the built-in one. So each replacement is wrapped in a bound method.
    by_id = {id(old): partial(new).__call__ for old, new in table.items()}
    for module in list(sys.modules.values()):
        for name, value in list(getattr(module, "__dict__", {}).items()):
            if id(value) in by_id:
                setattr(module, name, by_id[id(value)])


def install() -> None:
    """Replaces the functions, and the methods of Random and datetime that bypass them."""
    os.environ["TZ"] = "UTC"
    time.tzset()
    replace_everywhere(replacements())
    # The main thread keeps THREAD_ID after a fork, where threading would expect the real ID.
    vars(threading.main_thread()).update(_ident=THREAD_ID, _after_fork=lambda new_ident=None: None)
    vars(threading)["_active"] = {THREAD_ID: threading.main_thread()}
    setattr(threading.Thread, "native_id", property(lambda thread: process_id()))
    setattr(uuid, "_generate_time_safe", None)  # with it, uuid1() would read the clock in C
    # asyncio creates each future and task under one of these names, and so do libraries.
    for module in asyncio, asyncio.futures, asyncio.tasks:
        vars(module).update(Future=Future, Task=Task, _GatheringFuture=GatheringFuture)

    seed = random.Random.seed  # without an argument, the original takes a seed from the kernel
    setattr(random.Random, "seed",
            lambda self, a=None, version=2: seed(self, urandom(16) if a is None else a, version))

    # datetime refuses setattr(), and a subclass in its place would break isinstance() and pickle.
    # So this changes the dict behind the class.
    methods: dict[str, Any] = gc.get_referents(vars(datetime.datetime))[0]
    methods["now"] = methods["utcnow"] = classmethod(
        lambda cls, tz=None: cls.fromtimestamp(now(), tz))
    # date.today() doesn't call time.time().
    methods = gc.get_referents(vars(datetime.date))[0]
    methods["today"] = classmethod(lambda cls: cls.fromtimestamp(now()))
    sys._clear_internal_caches()
