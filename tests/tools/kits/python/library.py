"""Stands for a library: it doesn't import the kit, and binds Python's functions at its import."""
import asyncio
import itertools
import logging
import random
import secrets
import ssl
import time
import uuid
from datetime import date, datetime, timezone
from os import getpid, urandom
from random import randint
from threading import get_ident
from time import monotonic

LOOP, AT_IMPORT, counter = asyncio.new_event_loop(), random.random(), itertools.count()
THREAD = get_ident()
print("a line during the import")


class Deposed(Exception):
    pass


class Clocks:
    clock = time.time

    def read(self, default=monotonic):
        return [self.clock(), default(), time.perf_counter_ns() / 1e9,
                time.clock_gettime(time.CLOCK_MONOTONIC_RAW), datetime.now().timestamp(),
                datetime.now(timezone.utc).timestamp()]


def draws():
    return [randint(0, 1 << 60), random.Random().random(), urandom(8).hex(), secrets.token_hex(4),
            uuid.uuid4().hex, uuid.uuid1().hex, uuid.uuid6().hex, uuid.uuid7().hex, uuid.getnode(),
            getpid(), ssl.RAND_bytes(8).hex()]


def constants():
    return [date.today(), time.strftime("%Y"), next(counter), AT_IMPORT, "".join(set("abcdefghij"))]


def read_from_none(disk):
    return disk.entries(None)


async def fail(error):
    raise error


def swallow(error):
    try:
        raise error
    except Exception:
        logging.getLogger("library").exception("carrying on")


def add_to_none():
    return None + 1
