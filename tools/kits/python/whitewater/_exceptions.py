"""Decides whether an exception is a mistake in the adapter or a finding, and reports it."""
import inspect
import os
import pickle
import re
import sys
import traceback
from types import FrameType
from typing import NoReturn

from ._mistakes import KIT, closest, is_user_code, mistake, place
from ._pipe import counted, pipe, text

# The kit's files that stand in for parts of Python's standard library.
REPLACEMENTS = ("_guards.py", "_loop.py", "_output.py", "_patches.py")
CALLERS_OF_ADAPTER = {KIT + "_invoker.py", KIT + "_node.py"}


def user_frames(error: BaseException) -> list[tuple[FrameType, int]]:
    """Returns the traceback's frames in user code, with their lines, the innermost first."""
    outermost_first = traceback.walk_tb(error.__traceback__)
    return [(frame, line) for frame, line in outermost_first if is_user_code(frame)][::-1]


def is_adapter_code(frame: FrameType) -> bool:
    """Returns True if the frame's module has imported the kit, which a library doesn't do."""
    kit = sys.modules[__package__]
    kit_objects = {id(kit), *(id(getattr(kit, name)) for name in kit.__all__)}
    return any(id(value) in kit_objects for value in frame.f_globals.values())


def mixes_loops(error: BaseException) -> bool:
    return isinstance(error, RuntimeError) and bool(re.search("a different .*loop", str(error)))


def is_adapter_mistake(error: BaseException, frames: list[FrameType]) -> bool:
    """Returns True if the adapter is to blame, not the Raft. `frames` begins with the innermost."""
    if isinstance(error, (AttributeError, NameError, TypeError, UnicodeError)):
        return not frames or is_adapter_code(frames[0])
    # An adapter's store may raise the following errors because the library asks for an entry that
    # doesn't exist. So they are mistakes only in a method that the kit has called, with no library
    # in between.
    if isinstance(error, (KeyError, ValueError, pickle.PickleError)):
        files = (frame.f_code.co_filename for frame, _ in traceback.walk_tb(error.__traceback__))
        return not CALLERS_OF_ADAPTER.isdisjoint(files) and all(map(is_adapter_code, frames))
    return isinstance(error, (ImportError, SyntaxError)) or mixes_loops(error)


def arose_in_kit(error: BaseException, frames: list[FrameType]) -> bool:
    """Returns True if the exception arose in the kit, and no library has caused it.

    A library causes it if it calls our random.choice([]), overflows the stack in the kit, or saves
    entries after a gap. And a coroutine of the kit, such as call(), only passes on a timeout.
    """
    codes = [frame.f_code for frame, _ in traceback.walk_tb(error.__traceback__)
             if is_user_code(frame) or frame.f_code.co_filename.startswith(KIT)]
    if not codes or isinstance(error, RecursionError):
        return False
    if frames and not is_adapter_code(frames[0]):
        return False
    innermost = codes[-1]
    is_replacement = innermost.co_filename.endswith(REPLACEMENTS)
    is_coroutine = innermost.co_flags & inspect.CO_COROUTINE
    is_gap = innermost.co_name == "save" and type(error) is IndexError
    return innermost.co_filename.startswith(KIT) and not (is_replacement or is_coroutine or is_gap)


def remedy_for(error: BaseException) -> str:
    """Returns what to do about a mistake. For a misspelled name, it suggests the closest one."""
    kit, meant = sys.modules[__package__], None
    if isinstance(error, ModuleNotFoundError):
        return f"install it for {sys.executable}, or add its folder to PYTHONPATH"
    if re.search("'coroutine'|not coroutine", str(error)):
        return "put `await` before the call that returns this value"
    if isinstance(error, TypeError) and "await" in str(error):
        return "remove this `await`"
    if isinstance(error, UnicodeDecodeError) or "bytes is not JSON" in str(error):
        return 'commands are binary, so use .decode("latin-1") and .encode("latin-1"), or pickle'
    if re.search("non-integer|'float' object cannot be interpreted", str(error)):
        return "times are seconds and floats, so convert them if your library counts milliseconds"
    if "of 'Disk' object has no setter" in str(error):
        return "to change the disk, call its save()"
    if isinstance(error, AttributeError) and (name := re.search(r"(\w+)'?$", str(error))):
        # After an assignment, only the message names the object: "'Status' object has no ...".
        owner = getattr(kit, str(error).partition(" ")[0].strip("'"), None)
        meant = closest(name[1], dir(error.obj) + dir(owner))
    if call := re.match(r"(\w+)\.?(\w*)\(\) got an unexpected keyword \w+ '(\w+)'", str(error)):
        owner_name, method, keyword = call.groups()
        if owner := getattr(kit, owner_name, None):
            names = inspect.signature(getattr(owner, method, owner)).parameters.keys() - {"self"}
            meant = closest(keyword, names) or f"one of {', '.join(sorted(names))}"
    return f"did you mean {meant}?" if meant else "correct this line"


def blame_adapter(error: BaseException) -> NoReturn:
    """Ends the run with exit code 2, and names the user's innermost line and a remedy."""
    where = ""
    if frames := user_frames(error):
        innermost, line = frames[0]
        where = place(innermost.f_code.co_filename, line)
    if mixes_loops(error):
        mistake("two servers share this object of asyncio; create it in __init__, or declare "
                "Needs.NEW_PROCESS", where)
    words = str(error)
    if isinstance(error, SyntaxError) and error.filename:
        where, words = place(error.filename, error.lineno), error.msg
    mistake(f"{type(error).__name__}: {words}; {remedy_for(error)}", where)


def crash(error: BaseException) -> NoReturn:
    """Ends the run because of an exception that nothing has handled."""
    while isinstance(error, BaseExceptionGroup):  # a TaskGroup's message doesn't name the cause
        error = error.exceptions[0]
    frames = [frame for frame, _ in user_frames(error)]
    if is_adapter_mistake(error, frames):
        blame_adapter(error)
    names = [f"{frame.f_code.co_name}\t{frame.f_code.co_filename}:{line}"
             for frame, line in user_frames(error)]
    if arose_in_kit(error, frames):
        names.insert(0, "whitewater.panic")  # tells Whitewater not to blame the library
    pipe.write(b"F", text(error), text(type(error).__qualname__), counted(map(text, names)))
    trace = error.__traceback__  # the printed traceback begins at the user's outermost frame
    while frames and trace and not is_user_code(trace.tb_frame):
        trace = trace.tb_next
    lines = traceback.format_exception(type(error), error, trace)
    os.write(2, "".join(lines).encode(errors="backslashreplace"))
    pipe.flush()
    os._exit(1)
