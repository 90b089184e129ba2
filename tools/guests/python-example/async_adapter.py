"""Runs example_raft.py with asyncio: a task keeps its time, and each request is a call."""
import asyncio
import pickle
import time
from contextlib import suppress
from dataclasses import replace

import example_raft as raft
import whitewater as ww
from adapter import Adapter, message_for


class AsyncAdapter(Adapter):
    async def run(self) -> None:
        while True:
            # The deadline can move closer meanwhile, as when the node wins an election.
            remaining = self.node.deadline - time.monotonic()
            await asyncio.sleep(min(remaining, self.node.config.heartbeat_interval))
            if time.monotonic() >= self.node.deadline:
                self.node.on_deadline()

    def send(self, to: int, rpc: raft.Rpc) -> None:
        asyncio.create_task(self.ask(to, rpc))

    async def ask(self, to: int, rpc: raft.Rpc) -> None:
        with suppress(TimeoutError):
            reply = await ww.call(to, message_for(rpc), timeout=5)
            self.node.handle(to, pickle.loads(reply))

    async def respond(self, sender: int, data: bytes) -> ww.Message | None:
        reply = self.node.handle(sender, pickle.loads(data))
        return message_for(reply) if reply else None

    def status(self) -> ww.Status:
        return replace(super().status(), next_tick=None)


if __name__ == "__main__":
    FEATURES = ww.Supports.NEVER_PRE_VOTE | ww.Supports.NEVER_CHECK_QUORUM | ww.Supports.THREADS
    ww.serve(AsyncAdapter, ww.Raft("async example", "1", supports=FEATURES, obeys=ww.Obeys.BATCH))
