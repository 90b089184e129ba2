"""Tells the author of an adapter what is wrong, where, and what to do. The Raft gets no blame."""
import inspect
import os
import sys
import traceback
from collections.abc import Callable, Iterable
from functools import cache
from types import FrameType
from typing import Any, NoReturn

from ._pipe import pipe, text

KIT = os.path.dirname(__file__) + os.sep
STANDARD_LIBRARY = os.path.dirname(traceback.__file__) + os.sep

# While a server runs, this returns the method of its adapter that the kit has called last.
last_method: Callable[[], object] | None = None


def is_user_code(frame: FrameType) -> bool:
    """Returns True for the code of an adapter or a library, and False for ours and Python's."""
    file = frame.f_code.co_filename
    is_pythons = file.startswith((STANDARD_LIBRARY, "<")) and "site-packages" not in file
    return not is_pythons and not file.startswith(KIT)


def place(file: str, line: int | None) -> str:
    return f"{file.removeprefix(os.getcwd() + os.sep)}:{line}"


def place_of(function: Any) -> str:
    code = getattr(inspect.unwrap(function), "__code__", None)
    return place(code.co_filename, code.co_firstlineno) if code else sys.argv[0]


def caller() -> str:
    """Returns the user's line that is running, or else the method whose result we are reading."""
    for frame, line in traceback.walk_stack(sys._getframe()):
        if last_method and frame.f_code.co_filename == KIT + "_program.py":
            return place_of(last_method())
        if is_user_code(frame):
            return place(frame.f_code.co_filename, line)
    return sys.argv[0]


def mistake(sentence: str, where: str = "") -> NoReturn:
    """Ends the run with exit code 2, and shows the sentence after the user's file and line."""
    sentence = f"{where or caller()}: {sentence}"
    if pipe.servers:
        pipe.abandon_run(sentence)
    os.write(2, f"{sentence}\n".encode(errors="backslashreplace"))
    os._exit(2)


@cache
def warn_once(sentence: str) -> None:
    """Adds a warning to the run, for something that is probably a mistake."""
    pipe.write(b"C", text(f"{caller()}: {sentence}"))


def closest(name: str, names: Iterable[str]) -> str | None:
    """Returns the public name of which `name` may be a misspelling."""
    import difflib  # only a mistake needs it
    known = {public.lower(): public for public in names if not public.startswith("_")}
    return next((known[match] for match in difflib.get_close_matches(name.lower(), known)), None)
