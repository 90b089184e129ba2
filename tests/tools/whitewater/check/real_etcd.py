#!/usr/bin/env -S python3 -B
"""The logs of three etcd servers on loopback pass, although their leaders are killed."""
import contextlib
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable

from checking import PASSED, UNSAFE, CheckTest

LOGGERS = ["zap", "capnslog", "zap"]  # JSON and plain text


def free_urls(count: int) -> list[str]:
    with contextlib.ExitStack() as stack:
        held = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [f"http://127.0.0.1:{listener.getsockname()[1]}" for listener in held]


class RealEtcd(CheckTest):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.urls = free_urls(6)

    def start(self, node: int) -> subprocess.Popen[bytes]:
        peer, client = self.urls[node], self.urls[3 + node]
        with open(self.folder / f"{node}.log", "a") as log:
            server = subprocess.Popen(
                ["etcd", f"--name=n{node}", f"--logger={LOGGERS[node]}", "--log-outputs=stderr",
                 f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}",
                 f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
                 "--initial-cluster=" + ",".join(f"n{n}={self.urls[n]}" for n in range(3)),
                 "--heartbeat-interval=50", "--election-timeout=500"],
                cwd=self.folder, stderr=log, env={"PATH": os.environ["PATH"]})
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        return server

    def logs(self) -> list[str]:
        return [(self.folder / f"{node}.log").read_text() for node in range(3)]

    def wait_until(self, condition: Callable[[], bool]) -> None:
        end = time.monotonic() + 90
        while not condition():
            self.assertLess(time.monotonic(), end, self.logs())
            time.sleep(0.05)

    def leader(self) -> tuple[int, int]:
        """Returns the latest term that has a leader, and that server."""
        return max((int(term), node) for node, log in enumerate(self.logs())
                   for term in ["0", *re.findall(r"became leader at term (\d+)", log)])

    def test_kills_and_restarts(self) -> None:
        servers = [self.start(node) for node in range(3)]
        self.wait_until(lambda: all("published" in log for log in self.logs()))
        for _ in range(2):
            term, node = self.leader()
            servers[node].kill()
            servers[node].wait()
            self.wait_until(lambda: self.leader()[0] > term)
            length = len(self.logs()[node])
            servers[node] = self.start(node)
            self.wait_until(lambda: "elected leader" in self.logs()[node][length:])
        term, node = self.leader()
        logs = self.logs()
        self.expect(PASSED, logs, says="3 servers")
        self.expect(PASSED, "".join(logs), says="checked: 3 of")
        line = f"became follower at term {term}"
        other = next(n for n in range(3) if n != node and line in logs[n])
        logs[other] = logs[other].replace(line, f"became leader at term {term}", 1)
        self.expect(UNSAFE, logs, says="safety: election_safety")


if __name__ == "__main__":
    if not shutil.which("etcd"):
        print("skipped: etcd-server is not installed")
        sys.exit(77)
    unittest.main()
