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

COUNT = int(3_000 * float(os.environ.get("WHITEWATER_TEST_SCALE", 1)))
KEYS = [b"a", b"aa", b"ab", b"b", b"c", b"d", b"e", b"\xFF", b"\xFF\xFF", b"\0", b"a\0"]
KEYS += [b"k%d" % number for number in range(12)]  # with fewer, etcd's sort happens to be stable
SORTED_BY = ["key", "version", "create_revision", "mod_revision", "value"]


class Requests:
    """Leaves out old revisions and leases in transactions, where the manual says that we differ."""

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
        order, target = self.draw.randrange(3), self.draw.choice([0, self.draw.randrange(5)])
        limits = [-1, 1, 2, 50] if order or not target else [0]  # or etcd cuts before it sorts
        return etcdrpc.RangeRequest(
            **self.keys(), **bounds, limit=self.seldom(self.draw.choice(limits)), sort_order=order,
            sort_target=target, keys_only=self.seldom(True), count_only=self.seldom(True),
            revision=self.seldom(self.seldom(self.draw.choice([-1, self.revision + 5]))))

    def put(self):
        return etcdrpc.PutRequest(
            key=self.key(), value=self.seldom(b"", self.key()), prev_kv=self.seldom(True),
            ignore_value=self.seldom(self.seldom(True)), ignore_lease=self.seldom(self.seldom(True)))

    def put_with_lease(self) -> etcdrpc.PutRequest:
        return etcdrpc.PutRequest(key=self.key(), lease=self.seldom(77))

    def delete_range(self):
        return etcdrpc.DeleteRangeRequest(**self.keys(), prev_kv=self.seldom(True))

    def compare(self):
        target = self.draw.randrange(5)
        name, value = [("version", self.draw.randrange(3)), ("create_revision", self.recent()),
                       ("mod_revision", self.recent()), ("value", self.key()), ("lease", 0)][
                           self.seldom(self.seldom(self.draw.randrange(5), target), target)]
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
                                        [("Range", self.range), ("Put", self.put_with_lease)] +
                                        [("Put", self.put), ("Txn", self.txn)] * 3)
        return method, make()


def forget_order_of_ties(request: object, response: object) -> None:
    """Keeps only what etcd defines of each sorted range. A limit can cut through a tie."""
    if isinstance(request, etcdrpc.TxnRequest):
        branch = request.success if response.succeeded else request.failure
        for operation, part in zip(branch, response.responses):
            forget_order_of_ties(getattr(operation, operation.WhichOneof("request")),
                                 getattr(part, part.WhichOneof("response")))
    elif isinstance(request, etcdrpc.RangeRequest) and request.sort_target:
        name = SORTED_BY[request.sort_target]
        ranks = [getattr(pair, name) for pair in response.kvs]
        response.kvs.sort(key=lambda pair: pair.key)
        for pair, rank in zip(response.kvs, ranks):
            if response.more:
                pair.Clear()
            setattr(pair, name, rank)


def outcome(kv, method, request):
    try:
        response = getattr(kv, method)(request, timeout=20, wait_for_ready=True)
    except grpc.RpcError as error:
        return error.code().name, error.details()
    for field in ("cluster_id", "member_id", "raft_term"):
        response.header.ClearField(field)
    forget_order_of_ties(request, response)
    return "OK", response


class BesideEtcd(ClusterTest):
    def start_etcd(self) -> etcdrpc.KVStub:
        client, peer = (f"127.0.0.1:{port}" for port in (free_ports(), self.port(1, 5)))
        etcd = subprocess.Popen(
            ["etcd", "--data-dir", self.folder / "etcd", "--listen-peer-urls", f"http://{peer}",
             "--listen-client-urls", f"http://{client}", "--advertise-client-urls",
             f"http://{client}"], stderr=subprocess.DEVNULL)
        self.addCleanup(etcd.wait)
        self.addCleanup(etcd.kill)
        return etcdrpc.KVStub(grpc.insecure_channel(client, [("grpc.enable_http_proxy", 0)]))

    def test_the_differences_that_the_manual_states(self) -> None:
        self.start()
        ours, theirs = self.kv(2), self.start_etcd()
        put = etcdrpc.RequestOp(request_put=etcdrpc.PutRequest(key=b"a", lease=77))
        self.assertEqual(outcome(theirs, "Txn", etcdrpc.TxnRequest(failure=[put]))[0], "OK")
        self.assertEqual(outcome(ours, "Txn", etcdrpc.TxnRequest(failure=[put]))[0], "NOT_FOUND")
        for key in reversed(KEYS):
            ours.Put(etcdrpc.PutRequest(key=key))

        def keys(**sorting: object) -> list[bytes]:
            request = etcdrpc.RangeRequest(key=b"\0", range_end=b"\0", **sorting)
            return [pair.key for pair in ours.Range(request).kvs]

        for order in ("ASCEND", "DESCEND"):
            self.assertEqual(keys(sort_target="VERSION", sort_order=order), sorted(KEYS))
        self.assertEqual(keys(sort_target="CREATE", limit=1), KEYS[-1:])

    def test_random_requests(self):
        self.start()
        ours, theirs = self.kv(2), self.start_etcd()
        requests = Requests()
        seen = collections.Counter()
        for _ in range(COUNT):
            method, request = requests.any()
            code, response = outcome(ours, method, request)
            self.assertEqual((code, response), outcome(theirs, method, request), request)
            seen[method if code == "OK" else response] += 1
            if code == "OK":
                requests.revision = response.header.revision
        everything = etcdrpc.RangeRequest(key=b"\0", range_end=b"\0")
        self.assertEqual(outcome(ours, "Range", everything), outcome(theirs, "Range", everything))
        print(seen)
        self.assertGreater(seen["Txn"], COUNT // 10)


unittest.main()
