"""Clients that use the library python-etcd3, and record what they see."""
import itertools
import json
import os
import random
import threading
import time

# While its calls fail, Python's gRPC would look at a new connection only every five seconds.
os.environ["GRPC_CLIENT_CHANNEL_BACKUP_POLL_INTERVAL_MS"] = "20"
import etcd3
import grpc

from hosts import SERVERS, address

FAILURES = (etcd3.Etcd3Exception, grpc.RpcError)
KEYS = 4
COUNT = 6
THINK_MS = (5, 30)


def connect(server, timeout):
    return etcd3.client(address(server), timeout=timeout, grpc_options=[
        ("grpc.enable_http_proxy", 0), ("grpc.initial_reconnect_backoff_ms", 100),
        ("grpc.max_reconnect_backoff_ms", 100)])


class Load:
    """Works on keys of its own until finish(). Each written value is unique."""

    def __init__(self, name, history, stale_reads):
        self.name, self.stale_reads = name, stale_reads
        self.history = open(history, "w", encoding="utf-8")
        self.lock = threading.Lock()
        self.ids = itertools.count(1)
        self.answered = self.unknown = 0
        self.is_over = threading.Event()
        self.threads = [threading.Thread(target=self.work, args=(n,), daemon=True)
                        for n in range(COUNT)]
        for thread in self.threads:
            thread.start()

    def finish(self):
        """Reads each key once more, so that a lost write can't go unnoticed."""
        self.is_over.set()
        for thread in self.threads:
            thread.join()
        with connect(1, 20) as client:
            for key in range(KEYS):
                if self.perform(client, 0, {"f": "get", "k": f"{self.name}/{key}"}) is None:
                    raise SystemExit("FAILED: a healthy cluster did not answer a read")
        self.history.close()

    def record(self, **event):
        with self.lock:
            self.history.write(json.dumps(event) + "\n")
            self.answered += event["e"] == "ok"
            self.unknown += event["e"] == "info"

    def work(self, process):
        seen = {}
        with connect(SERVERS[process % len(SERVERS)], 2) as client:
            while not self.is_over.wait(random.uniform(*THINK_MS) / 1000):
                key, value = f"{self.name}/{random.randrange(KEYS)}", str(next(self.ids))
                call = random.choices([{"f": "get"}, {"f": "put", "v": value}, {"f": "remove"},
                                       {"f": "cas", "v": [seen.get(key) or "0", value]}],
                                      [45, 30, 2, 23])[0]
                answer = self.perform(client, process, {**call, "k": key})
                if answer is None:
                    self.is_over.wait(0.3)
                elif "v" in answer:
                    seen[key] = answer["v"]

    def perform(self, client, process, call):
        """Returns the answer, or None if the outcome is unknown."""
        number = next(self.ids)
        self.record(e="invoke", p=process, id=number, **call)
        try:
            answer = self.send(client, call["f"], call["k"], call.get("v"))
        except FAILURES:
            self.record(e="info", p=process, id=number)
            return None
        self.record(e="ok", p=process, id=number, **answer)
        return answer

    def send(self, client, verb, key, value):
        if verb == "get":
            found = client.get(key, serializable=self.stale_reads)[0]
            return {"v": found and found.decode()}
        if verb == "cas":
            return {"r": client.replace(key, *value)}
        if verb == "put":
            client.put(key, value)
        else:
            client.delete(key)
        return {}
