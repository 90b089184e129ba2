"""Ends the run when a library wants something that the simulation can't do, and names the line."""
import _queue
import _thread
import asyncio
import gc
import os
import select
import selectors
import signal
import socket
import sys
import threading
from collections.abc import Callable
from typing import Any

from . import _running
from ._loop import Loop
from ._mistakes import mistake, warn_once

THREAD = ("this starts a thread, which Whitewater can't simulate; do the work in tick() or in a "
          "task of asyncio")
EXECUTOR = ("run_in_executor and to_thread need a thread, which Whitewater can't simulate; call "
            "the function directly")
SLEEP = ("time.sleep waits in real time; use `await asyncio.sleep()`, or return and ask for a tick "
         "with Status.next_tick")
BLOCK = ("this waits for another thread, but there is none; use a callback, or the queues and "
         "events of asyncio")
SOCKET = ("this uses the real network; give your library a transport that calls whitewater.send() "
          "or whitewater.call()")
PROCESS = "this starts a process, which Whitewater can't simulate; do the work in this one"
LOOP = ("Whitewater runs the event loop itself; await your coroutine in `async def run(self)` of "
        "your Server instead")
TERMINAL = "an adapter has no terminal; use print(), whose lines go into the trace"
WAIT = ("this waits for a real file or signal, or sets a real timer; use `await asyncio.sleep()`, "
        "or Status.next_tick")

# The interpreter raises these audit events, under whichever name a library has called it.
EVENTS = {"_thread.start_new_thread": THREAD, "_thread.start_joinable_thread": THREAD,
          "time.sleep": SLEEP, "builtins.input": TERMINAL, "builtins.breakpoint": TERMINAL}
# These are harmless during an import, such as a socket that only probes for IPv6.
EVENTS_IN_SERVERS = EVENTS | dict.fromkeys(
    "socket.__new__ socket.bind socket.connect socket.sendto socket.sendmsg socket.getaddrinfo "
    "socket.gethostbyname socket.gethostbyaddr socket.getnameinfo".split(), SOCKET) | dict.fromkeys(
    "os.fork os.forkpty os.posix_spawn os.exec os.system subprocess.Popen "
    "_posixsubprocess.fork_exec cpython.PyInterpreterState_New".split(), PROCESS)


def audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event in EVENTS_IN_SERVERS and (_running.node or event in EVENTS):
        mistake(EVENTS_IN_SERVERS[event])
    # A real file is no error, because it may be a log. An import writes its cache with os.open(),
    # which has no mode, and then opens that descriptor.
    if event == "open" and _running.node and not isinstance(arguments[0], int):
        if set(arguments[1] or "") & set("wax+"):
            warn_once("this writes a real file, which the checks don't see; save the term, the "
                      "vote, and the log with start.disk.save()")


def in_server(*arguments: object, **keywords: object) -> bool:
    return _running.node is not None


def forbid(owner: object, names: str, sentence: str,
           when: Callable[..., bool] | None = None) -> None:
    """Guards functions that raise no audit event. `when` gets the arguments of each call."""
    def guarded(real: Callable[..., object]) -> Callable[..., object]:
        return lambda *arguments, **keywords: (
            real(*arguments, **keywords) if when and not when(*arguments, **keywords)
            else mistake(sentence))

    # A class that is written in C refuses setattr(), so this changes the dict behind it.
    members = gc.get_referents(vars(owner))[0] if isinstance(owner, type) else vars(owner)
    members.update({name: guarded(getattr(owner, name)) for name in names.split()})


def install() -> None:
    sys.addaudithook(audit)
    forbid(threading.Condition, "wait", BLOCK)
    # Without a timeout, a second acquire() is the library's own deadlock, which is a finding.
    forbid(_thread.LockType, "acquire", BLOCK,
           lambda lock, blocking=True, timeout=-1: timeout > 0 and lock.locked())
    forbid(_queue.SimpleQueue, "get", BLOCK,
           lambda queue, block=True, timeout=None: block and timeout != 0 and queue.empty())
    forbid(asyncio, "run", LOOP)
    forbid(Loop, "run_forever run_until_complete stop", LOOP)
    forbid(Loop, "run_in_executor", EXECUTOR)
    forbid(Loop, "subprocess_exec subprocess_shell", PROCESS)
    forbid(Loop, "create_connection create_server create_datagram_endpoint create_unix_connection "
           "create_unix_server getaddrinfo add_reader add_writer", SOCKET)
    forbid(socket.socket, "accept send sendall", SOCKET, in_server)
    for owner in select, selectors.SelectSelector:
        forbid(owner, "select", WAIT, in_server)
    for poller in type(select.poll()), select.epoll:
        forbid(poller, "poll", WAIT, in_server)
    forbid(signal, "alarm setitimer pause sigwait sigwaitinfo sigtimedwait", WAIT, in_server)
    forbid(os, "timerfd_create", WAIT, in_server)
    sys._clear_internal_caches()
