"""Ends the run when a library wants something that the simulation can't do, and names the line."""
import _thread
import asyncio
import builtins
import io
import os
import socket
import subprocess
import threading
import time
from typing import Any, NoReturn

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


def forbid(owner: object, names: str, sentence: str) -> None:
    def refuse(*arguments: object, **keywords: object) -> NoReturn:
        mistake(sentence)

    for name in names.split():
        setattr(owner, name, refuse)


def warn_of_files() -> None:
    """Makes open() warn when a server writes a real file. That is no error: it may be a log."""
    real_open = open

    def watched_open(file: Any, mode: str = "r", *arguments: Any, **keywords: Any) -> Any:
        if _running.node and set(mode) & set("wax+"):
            warn_once("this writes a real file, which the checks don't see; save the term, the "
                      "vote, and the log with start.disk.save()")
        return real_open(file, mode, *arguments, **keywords)

    for module in builtins, io:
        setattr(module, "open", watched_open)


def install() -> None:
    forbid(threading.Thread, "start", THREAD)
    forbid(_thread, "start_new_thread", THREAD)
    forbid(threading.Condition, "wait", BLOCK)
    forbid(time, "sleep", SLEEP)
    forbid(builtins, "input breakpoint", TERMINAL)
    forbid(asyncio, "run", LOOP)
    forbid(Loop, "run_forever run_until_complete", LOOP)
    forbid(Loop, "run_in_executor", EXECUTOR)
    forbid(Loop, "subprocess_exec subprocess_shell", PROCESS)
    forbid(Loop, "create_connection create_server create_datagram_endpoint create_unix_connection "
           "create_unix_server getaddrinfo add_reader add_writer", SOCKET)


def install_for_runs() -> None:
    """Forbids what is harmless during an import, such as a socket that only probes for IPv6."""
    forbid(socket.socket, "__init__ connect connect_ex bind accept send sendall sendto", SOCKET)
    forbid(socket, "getaddrinfo gethostbyname", SOCKET)
    forbid(subprocess.Popen, "__init__", PROCESS)
    forbid(os, "fork system", PROCESS)
    warn_of_files()
