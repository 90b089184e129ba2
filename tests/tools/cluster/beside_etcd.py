#!/usr/bin/python3 -B
"""Random requests get the same responses from us and from etcd. Needs Debian's etcd-server."""
import collections
import os
import random
import shutil
import subprocess
import sys
import unittest

from harness import ClusterTest, etcdrpc, free_ports, grpc

if not shutil.which("etcd"):
    print("skipped: etcd-server is not installed")
    sys.exit(77)

COUNT = 3_000 * int(os.environ.get("WHITEWATER_TEST_SCALE", 1))
KEYS = [b"a", b"aa", b"ab", b"b", b"c", b"d", b"e", b"\xFF"]


class Requests:
    """Leaves out old revisions, leases, and orders with ties, which etcd doesn't define."""

    def __init__(self):
        self.draw = random.Random(1)
        self.revision = 1

    def seldom(self, value, usual=0):
        return value if self.draw.random() < 0.2 else usual

    def recent(self):
        return max(self.revision - self.draw.randrange(10), 0)

    def key(self):
        return self.draw.choice(KEYS) if self.draw.random() < 0.99 else b""

    def keys(self):
        return {"key": self.key(), "range_end": self.draw.choice([b"", b"", b"\0", self.key()])}

    def range(self):
        bounds = {f"{side}_{name}_revision": self.seldom(self.seldom(self.recent()))
                  for side in ("min", "max") for name in ("mod", "create")}
        return etcdrpc.RangeRequest(
            **self.keys(), **bounds, limit=self.seldom(2), sort_order=self.draw.randrange(3),
            keys_only=self.seldom(True), count_only=self.seldom(True),
            revision=self.seldom(self.seldom(self.revision + 5)))

    def put(self):
        return etcdrpc.PutRequest(
            key=self.key(), value=self.seldom(b"", self.key()), prev_kv=self.seldom(True),
            ignore_value=self.seldom(self.seldom(True)), ignore_lease=self.seldom(self.seldom(True)))

    def delete_range(self):
        return etcdrpc.DeleteRangeRequest(**self.keys(), prev_kv=self.seldom(True))

    def compare(self):
        target = self.draw.randrange(5)
        name, value = [("version", self.draw.randrange(3)), ("create_revision", self.recent()),
                       ("mod_revision", self.recent()), ("value", self.key()), ("lease", 0)][target]
        return etcdrpc.Compare(**self.keys(), result=self.draw.randrange(4), target=target,
                               **{name: value})

    def operation(self):
        kind = self.draw.choice(["range", "range", "put", "put", "delete_range", "txn"])
        return etcdrpc.RequestOp(**{f"request_{kind}": getattr(self, kind)()})

    def txn(self):
        def some(make):
            return [make() for _ in range(self.draw.randrange(3))]
        return etcdrpc.TxnRequest(compare=some(self.compare), success=some(self.operation),
                                  failure=some(self.operation))

    def any(self):
        method, make = self.draw.choice([("Range", self.range), ("DeleteRange", self.delete_range)] +
                                        [("Put", self.put), ("Txn", self.txn)] * 3)
        return method, make()


def outcome(kv, method, request):
    try:
        response = getattr(kv, method)(request, timeout=20, wait_for_ready=True)
    except grpc.RpcError as error:
        return error.code().name, error.details()
    for field in ("cluster_id", "member_id", "raft_term"):
        response.header.ClearField(field)
    return "OK", response


class BesideEtcd(ClusterTest):
    def test_random_requests(self):
        self.start()
        client, peer = (f"127.0.0.1:{port}" for port in (free_ports(), self.port(1, 5)))
        etcd = subprocess.Popen(
            ["etcd", "--data-dir", self.folder / "etcd", "--listen-peer-urls", f"http://{peer}",
             "--listen-client-urls", f"http://{client}", "--advertise-client-urls",
             f"http://{client}"], stderr=subprocess.DEVNULL)
        self.addCleanup(etcd.wait)
        self.addCleanup(etcd.kill)
        theirs = etcdrpc.KVStub(grpc.insecure_channel(client, [("grpc.enable_http_proxy", 0)]))
        ours = self.kv(2)
        requests = Requests()
        seen = collections.Counter()
        for _ in range(COUNT):
            method, request = requests.any()
            code, response = outcome(ours, method, request)
            self.assertEqual((code, response), outcome(theirs, method, request), request)
            seen[method if code == "OK" else response] += 1
            if code == "OK":
                requests.revision = response.header.revision
        print(seen)
        self.assertGreater(seen["Txn"], COUNT // 10)


unittest.main()
