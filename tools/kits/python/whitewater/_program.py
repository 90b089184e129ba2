"""The adapter as a program: it prepares Python, loads the user's file, and answers Whitewater."""
import filecmp
import gc
import os
import runpy
import shlex
import stat
import sys
from typing import NoReturn

from . import _checked as checked, _guards, _output, _patches, _running
from ._description import Raft, encode_hello
from ._disk import encode_entry
from ._events import step
from ._exceptions import blame_adapter, crash
from ._mistakes import KIT, mistake
from ._node import Node
from ._pipe import Fields, pipe, text
from ._server import Server, check_methods
from ._status import members_from
from ._watchdog import Watchdog

EVENTS_PER_COLLECTION = 10_000


def serve(adapter: type[Server], raft: Raft) -> NoReturn:
    """Creates an instance of `adapter` for each start of a server, and passes it the events."""
    if not pipe.is_open:
        main = sys._getframe(1).f_globals
        if main["__name__"] != "__main__":
            raise RuntimeError('serve() never returns; put it below `if __name__ == "__main__":`')
        restart([main["__spec__"].name if main["__spec__"] else sys.argv[0], *sys.argv[1:]])
    hello = encode_hello(checked.instance("the second argument of serve()", raft, Raft))
    check_methods(adapter, raft)
    refuse_stale_modules()
    gc.disable()  # a finalizer of one server must not run while another one does
    gc.freeze()
    while True:
        letter, fields = pipe.read()
        if letter == b"H":
            pipe.write(b"H", hello)
        elif letter != b"B":
            answer_question(raft, letter, fields)
        elif pipe.fork():
            try:
                serve_run(adapter, raft, fields)
            except BaseException as error:  # asyncio lets SystemExit through
                crash(error)


def refuse_stale_modules() -> None:
    """Ends the program if an installed module differs from the project's, as it does after
    `pip install .` and an edit. The test would run old code.
    """
    folders = [".", *(entry.name for entry in os.scandir() if entry.is_dir())]
    for module in list(sys.modules.values()):
        installed = str(getattr(module, "__dict__", {}).get("__file__"))
        name = installed.partition("-packages/")[2]
        for folder in folders if name.endswith(".py") else []:
            source = os.path.join(folder, name)
            if os.path.isfile(source) and not filecmp.cmp(source, installed, shallow=False):
                mistake(f"this differs from {source}; put {folder} first in PYTHONPATH", installed)


def answer_question(raft: Raft, letter: bytes, fields: Fields) -> None:
    """Answers a frame that needs no server: for the first entry (I), or to save coverage (V)."""
    if letter == b"I" and raft.bootstrap_entry:
        pipe.write(b"I", encode_entry(raft.bootstrap_entry(members_from(fields.pairs()))))
    elif letter == b"V":
        pipe.write(b"V")


def serve_run(adapter: type[Server], raft: Raft, fields: Fields) -> None:
    """Serves one run in a child process. `fields` are those of the frame that starts its first
    server. Never returns: pipe.read() ends the process once no server is left.
    """
    # Crashed servers are never removed, because freeing one would run its tasks' `finally` blocks.
    nodes: dict[int, Node] = {}
    letter = b"B"
    watchdog = Watchdog()
    while True:
        watchdog.event += 1
        if letter == b"E":  # an event
            step(nodes, fields)
        elif letter == b"B":  # a server boots
            handle = fields.number()
            node = nodes[handle] = Node(adapter, raft, fields)
            _running.switch_to(node)
            node.boot()
        elif letter == b"W":  # a report asks where the tasks wait
            pipe.write(b"W", text(nodes[fields.number()].loop.stacks()))
        else:
            answer_question(raft, letter, fields)
        _running.switch_to(None)
        if watchdog.event % EVENTS_PER_COLLECTION == 0:
            gc.collect()
        letter, fields = pipe.read()


def require_whitewater(adapter: str) -> None:
    if stat.S_ISCHR(os.fstat(0).st_mode):  # a terminal, or /dev/null
        command = shlex.quote(shlex.join(sys.orig_argv))
        mistake("this is an adapter, which Whitewater must start; run `whitewater test`, or "
                f"`whitewater run @election --raft-command {command}`", adapter)


def restart(arguments: list[str]) -> NoReturn:
    """Starts over as `python3 -m whitewater`, with a fixed order for sets of strings.

    By now, the library may have kept the real clock, as in `def __init__(self, clock=time.time)`.
    """
    require_whitewater(arguments[0])
    if sys.flags.ignore_environment:
        mistake("runs can't repeat without PYTHONHASHSEED; start Python without -E and -I")
    path = os.pathsep.join([*sys.path, os.path.dirname(os.path.dirname(KIT))])
    flags = ["-B"] * sys.dont_write_bytecode + ["-O"] * sys.flags.optimize
    os.execve(sys.executable, [sys.executable, *flags, "-m", __package__, *arguments],
              {**os.environ, "PYTHONHASHSEED": "0", "PYTHONPATH": path})


def load(arguments: list[str]) -> NoReturn:
    """Runs the file or module that the first argument names, which calls serve()."""
    if not arguments or arguments[0].startswith("-"):
        mistake("whitewater run @election --raft-command 'python3 -m whitewater ADAPTER.py'",
                "usage")
    if sys.flags.hash_randomization:
        restart(arguments)
    sys.argv, adapter = arguments, arguments[0]
    require_whitewater(adapter)
    pipe.open()
    _patches.install()
    _guards.install()
    _output.install()
    try:
        if os.path.isfile(adapter):
            sys.path.insert(0, os.path.dirname(os.path.abspath(adapter)))
            runpy.run_path(adapter, run_name="__main__")
        elif adapter.endswith(".py"):
            mistake(f"there is no such file in {os.getcwd()}; correct the path")
        else:
            runpy.run_module(adapter, run_name="__main__", alter_sys=True)
    except Exception as error:
        blame_adapter(error)
    mistake('this file never calls serve(); end it with whitewater.serve(YourServer, '
            'whitewater.Raft("its name"))')
