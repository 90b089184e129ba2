"""Creates the adapter's object for one start of a server, and calls its methods."""
import inspect
from collections.abc import Awaitable, Callable
from typing import Any

from . import _checked as checked
from ._exceptions import blame_adapter, crash
from ._loop import Loop
from ._message import Message
from ._mistakes import mistake
from ._server import Server
from ._start import Start
from ._status import Status


class Invoker:
    def __init__(self, adapter: type[Server], start: Start, loop: Loop) -> None:
        self.adapter, self.start, self.loop = adapter, start, loop
        self.server: Server | None = None
        # The adapter's method that was called last. A wrong result is reported at its line.
        self.last_method: object = adapter.__init__

    def create_server(self) -> None:
        try:
            self.server = self.adapter(self.start)
        except Exception as error:
            # At the first start, no fault has happened yet, so the adapter is to blame.
            if self.start.incarnation == 1:
                blame_adapter(error)
            raise
        self.invoke("run")

    def invoke(self, name: str, *arguments: object,
               on_result: Callable[[Any], None] | None = None) -> None:
        """Calls a method of the adapter, and passes on its result unless that is None."""
        method = self.last_method = getattr(self.adapter, name)
        result = method(self.server, *arguments)
        self.last_method = method
        if result is not None:
            self.take_result(name, result, on_result)

    def take_result(self, name: str, result: object,
                    on_result: Callable[[Any], None] | None) -> None:
        method = self.last_method

        def finish(result: object) -> None:
            self.last_method = method
            if on_result and result is not None:
                on_result(result)
            elif isinstance(result, Message):
                mistake(f"{name} returns a Message, which goes nowhere; pass it to send()")

        async def wait_for(result: Awaitable[object]) -> None:
            try:
                finish(await result)
            except self.loop.expected_errors:
                pass
            except Exception as error:
                crash(error)

        if inspect.isawaitable(result):
            self.loop.create_task(wait_for(result))
        else:
            finish(result)

    def status(self) -> Status:
        if self.server is None:
            mistake("there is no server to ask before __init__ has returned; pass a Status")
        self.last_method = self.adapter.status
        try:
            status = self.adapter.status(self.server)
        except Exception as error:
            blame_adapter(error)
        return checked.instance("the result of status()", status, Status)
