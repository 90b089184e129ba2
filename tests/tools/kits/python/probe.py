"""The example, beside which n1 runs the function that the option `case` names.

A comment with a case and "says" means that it ends as a mistake at that line. With "finds", it
ends as a finding. The tests read what the other cases print.
"""
import _thread
import asyncio
import datetime
import gc
import inspect
import json
import logging
import os
import queue
import random
import resource
import select
import selectors
import signal
import socket
import threading
import time
import uuid
from dataclasses import replace
from os import system

import library
import whitewater as ww
from adapter import Adapter, message_for
from example_raft import VoteReply

EMPTY = ww.Message(b"", ww.MessageKind.PLAIN)


def change_status(**fields):
    def case(server):
        server.changes = fields
    return case


async def poll(server):
    while True:
        await asyncio.sleep(0)  # poll says: sleep for more than 0 seconds


async def sleep_milliseconds(server):
    server.changes = {"next_tick": None}
    await asyncio.sleep(15000)  # sleep_milliseconds says: divide milliseconds by 1000


async def forget_await(server):
    asyncio.sleep(1)  # forget_await says: put `await` before the call


async def apply_early(server):
    server.save_entries(1, [(0, b""), (0, b"x")])
    ww.apply(1, b"x")  # apply_early says: saved as entry 2, not 1


async def apply_text(server):
    server.save_entries(1, [(0, b"x")])
    ww.apply(1, str(b"x").encode())  # apply_text says: commands are binary


async def be_vague(server):
    open("state", "w").close()
    ww.send(2, replace(message_for(VoteReply(0, False)), accepted=None))


async def catch_everything(server):
    try:
        time.sleep(1)  # catch_everything says: use `await asyncio.sleep()`
    except BaseException:
        pass


async def use_executor(server):
    await asyncio.to_thread(print)  # use_executor says: call the function directly


async def open_stream(server):
    await asyncio.open_unix_connection("none")  # open_stream says: give your library a transport


async def keep_failed_task(server):  # keep_failed_task finds: KeyError
    server.task = asyncio.create_task(library.fail(KeyError(1)))


async def never_await(server):  # never_await finds: TimeoutError
    server.task = asyncio.create_task(library.fail(TimeoutError()))


async def handle_errors(server):
    asyncio.create_task(library.fail(library.Deposed()))
    asyncio.create_task(asyncio.wait_for(library.fail(KeyError()), 1)).cancel()
    library.swallow(ConnectionError())
    late = asyncio.create_task(library.fail(TimeoutError()))
    await asyncio.sleep(1)
    print(await asyncio.gather(late, library.fail(KeyError()), return_exceptions=True))


async def draw(server):
    print(*library.draws())
    print(*library.constants())
    done, _ = await asyncio.wait([asyncio.create_task(asyncio.sleep(0, i)) for i in range(20)])
    print([task.result() for task in done],
          [await future
           for future in asyncio.as_completed([asyncio.sleep(0, i) for i in range(20)])])


async def wait_for_futures(server):
    futures = [asyncio.Future() for _ in range(10)]
    futures += [asyncio.Task(asyncio.sleep(0)) for _ in range(5)]
    futures += [asyncio.gather(asyncio.sleep(0)) for _ in range(5)]
    for future in futures[:10]:
        future.set_result(None)
    await asyncio.wait(futures)
    print(max(map(hash, futures)), all(isinstance(future, asyncio.Future) for future in futures))


async def start_eagerly(server):
    async def child():
        print("child")

    asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
    task = asyncio.create_task(child())
    print("parent")
    await task


async def fail_eagerly(server):  # fail_eagerly finds: KeyError
    asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
    server.task = asyncio.create_task(library.fail(KeyError(1)))


async def abandon_generator(server):
    async def entries():
        async with lock:
            yield 1

    lock = asyncio.Lock()
    async for _ in entries():
        break
    async with lock:
        print("released")


async def handle_in_loop(server):
    loop = asyncio.get_running_loop()
    loop.set_exception_handler(lambda loop, context: print(repr(context["exception"])))
    loop.call_soon(library.fail(library.Deposed()).send, None)


async def wait_for_lock(server):
    lock = threading.Lock()
    assert lock.acquire(timeout=1) and not lock.acquire(blocking=False)
    lock.acquire(timeout=0.001)  # wait_for_lock says: waits for another thread


async def tell_date(server):
    print(logging.makeLogRecord({}).relativeCreated // 1000)
    time.time = lambda: 2e9  # date.today() gets past it, too
    print(datetime.date.today(), datetime.datetime.today().year, time.asctime()[-4:],
          time.gmtime(os.times().elapsed).tm_year, uuid.uuid6().version)


async def describe_thread(server):
    thread = threading.current_thread()
    assert thread is threading.main_thread() and thread.is_alive()
    assert thread.ident == threading.get_ident() == library.THREAD
    assert thread.native_id == threading.get_native_id() == os.getpid()
    signal.pthread_kill(thread.ident, 0)
    print(thread.ident, time.clock_gettime(time.pthread_getcpuclockid(thread.ident)) // 1e6,
          resource.getrusage(resource.RUSAGE_SELF).ru_utime // 1e6)


async def call_in_vain(server):  # call_in_vain finds: TimeoutError
    await ww.call(2, EMPTY, timeout=0)


async def count(server):
    assert next(library.counter) == 0


async def keep_time(server):
    before, inbox = library.Clocks().read(), asyncio.Queue()
    library.LOOP.call_later(2, inbox.put_nowait, "item")
    try:
        await asyncio.wait_for(inbox.get(), 1)
    except TimeoutError:
        logging.info("got %s", await inbox.get())
    print({round(b - a, 1) for a, b in zip(before, library.Clocks().read())})
    end = time.time() + 0.5
    while time.time() < end:
        pass
    print("timeout", round(server.start.election_timeout_min, 6), end="")


async def clean_up(server):
    gc.collect()
    try:
        print("start", server.start.incarnation)
        await asyncio.Future()
    finally:
        print("finally")


async def lock_twice(server):
    lock = threading.Lock()
    with lock, lock:  # stuck here
        pass


async def call_others(server):
    print([await ww.call(2, EMPTY) for _ in range(3)])
    await asyncio.sleep(20)
    print(await asyncio.gather(ww.call(2, EMPTY, timeout=1), return_exceptions=True))


CASES = {name: case for name, case in globals().items() if inspect.iscoroutinefunction(case)} | {
    "text": lambda s: ww.send(2, ww.Message("hi")),  # text says: Message.data is 'hi'; make it by
    "bare": lambda s: ww.send(2, b"hi"),  # bare says: make it a whitewater.Message
    "self": lambda s: ww.send(1, EMPTY),  # self says: can't send to itself
    "name": lambda s: ww.send("n2", EMPTY),  # name says: use a server's ID
    "none": lambda s: ww.send(2, ww.Message(b"", index=None)),  # none says: use 0 for none
    "zero": lambda s: s.disk.save(first_index=0),  # zero says: add 1 to each index
    "vote": lambda s: s.disk.save(voted_for=-1),  # vote says: use None for nobody
    "tuple": lambda s: s.disk.save(first_index=1, entries=[(1,)]),  # tuple says: whitewater.Entry
    "field": lambda s: ww.Status(comit_index=1),  # field says: did you mean commit_index?
    "keyword": lambda s: s.disk.save(votedFor=1),  # keyword says: did you mean voted_for?
    "typo": lambda s: s.start.peer,  # typo says: did you mean peers?
    "enum": lambda s: ww.Role.Leader,  # enum says: did you mean LEADER?
    "assign": lambda s: setattr(s.disk, "term", 1),  # assign says: call its save()
    "reply": lambda s: json.loads(ww.call(2, EMPTY)),  # reply says: put `await` before the call
    "json": lambda s: json.dumps(b"x"),  # json says: latin-1
    "decode": lambda s: json.loads("{"),  # decode says: JSONDecodeError
    "return": lambda s: EMPTY,
    "thread": lambda s: threading.Timer(1, print).start(),  # thread says: starts a thread
    "queue": lambda s: queue.Queue().get(),  # queue says: waits for another thread
    "simple": lambda s: queue.SimpleQueue().get(timeout=1),  # simple says: waits for another
    "joinable": lambda s: _thread.start_joinable_thread(int),  # joinable says: starts a thread
    "shell": lambda s: system("true"),  # shell says: starts a process
    "spawn": lambda s: os.posix_spawnp("true", ["true"], {}),  # spawn says: starts a process
    "select": lambda s: select.select([], [], [], 0.001),  # select says: waits for a real file
    "selector": lambda s: selectors.DefaultSelector().select(0.001),  # selector says: a real file
    "explicit": lambda s: selectors.SelectSelector().select(0.001),  # explicit says: a real file
    "alarm": lambda s: signal.alarm(100),  # alarm says: sets a real timer
    "stop": lambda s: asyncio.get_running_loop().stop(),  # stop says: runs the event loop itself
    "socket": lambda s: socket.socket(),  # socket says: give your library a transport
    "nested": lambda s: asyncio.run(poll(s)),  # nested says: async def run(self)
    "logged": lambda s: library.swallow(ValueError("odd")),  # logged finds: ValueError: odd
    "library": lambda s: library.add_to_none(),  # library finds: TypeError
    "gap": lambda s: s.disk.save(first_index=9, entries=[ww.Entry(1, b"x")]),  # gap finds: a gap
    "choice": lambda s: random.choice([]),  # choice finds: IndexError
    "read": lambda s: library.read_from_none(s.disk),  # read finds: TypeError
    "fail": lambda s: ww.fail("no way on"),  # fail finds: no way on
    "formed": lambda s: ww.formed(),
    "copy": lambda s: ww.send(2, replace(EMPTY, is_retransmission=True)),
    "role": change_status(role="leader"),
    "minus": change_status(commit_index=-1),
    "duration": change_status(next_tick=0.15),
    "far": change_status(next_tick=time.time() * 1000),
    "huge": change_status(next_tick=10 ** 400),
    "no_tick": change_status(next_tick=None),
}


class Probe(Adapter):
    def __init__(self, start):
        super().__init__(start)
        self.start, self.changes, self.responses = start, {}, 0

    def run(self):
        return CASES[self.start.options["case"]](self) if self.start.id == 1 else None

    def respond(self, sender, data):
        self.responses += 1
        return replace(EMPTY, data=b"%d" % self.responses)

    def status(self):
        return replace(super().status(), **self.changes)


ww.serve(Probe, ww.Raft("probe", options={"case": list(CASES)}, fixed_election_timeout=3,
                        clock_step=0.001, expected_errors=[library.Deposed]))
