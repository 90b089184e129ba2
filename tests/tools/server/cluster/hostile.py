#!/usr/bin/python3 -B
"""Real servers survive clients that are broken, greedy, or silent."""
import contextlib
import random
import socket
import unittest

from harness import WHITEWATER, ClusterTest, etcdrpc, eventually

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0])
SETTINGS_ACK = bytes([0, 0, 0, 4, 1, 0, 0, 0, 0])


class Hostile(ClusterTest):
    def connect(self, offset):
        connection = socket.create_connection(("127.0.0.1", self.port(1, offset)), timeout=40)
        self.addCleanup(connection.close)
        return connection

    def test_nonsense_and_silence_on_every_port(self):
        self.start()
        silent = [self.connect(offset) for offset in (0, 1, 2) for _ in range(150)]
        draw = random.Random(1)
        for offset in (0, 1, 2):
            for start in (b"", PREFACE, b"WWP1", b"GET / HTTP/1.1\r\n") * 10:
                with self.connect(offset) as connection, contextlib.suppress(ConnectionError):
                    connection.sendall(start + draw.randbytes(draw.randrange(30_000)))
        put = self.channel(1).unary_unary("/etcdserverpb.KV/Put")
        self.assertIn("malformed", self.refusal(put, b"\xFF" * 9))
        self.run_tool("cluster", "kill", 2)
        self.run_tool("cluster", "start")  # n2 gets past the silent ones
        self.run_tool("cluster", "kill", 3)
        self.run_tool("put", "--endpoints", self.endpoint(1), "--timeout", "20s", "a", "1")
        for connection in silent:
            with contextlib.suppress(ConnectionError):
                while connection.recv(1_000):
                    pass
        self.assertLess(self.metric(1, "client_connections"), 5)

    def test_idle_clients_make_room_for_new_ones(self):
        self.start()
        self.run_tool("cluster", "stop")
        self.execute(["prlimit", "--nofile=200", WHITEWATER, "cluster", "start"], 0, "")
        idle = [self.connect(0) for _ in range(100)]
        for connection in idle:
            connection.sendall(PREFACE)
            received = b""
            while SETTINGS_ACK not in received:
                received += connection.recv(1_000) or self.fail("the connection was closed")
        self.run_tool("put", "--endpoints", self.endpoint(1), "a", "1")
        while idle[0].recv(1_000):
            pass
        self.assertIn(self.metric(1, "client_connections"), (99, 100))

    def test_huge_values_and_a_full_store(self):
        self.start("max-store: 4MiB")
        kv = self.kv(1)

        def put(key, size):
            return etcdrpc.PutRequest(key=key, value=b"x" * size)

        self.assertIn("request is too large", self.refusal(kv.Put, put(b"a", 1_600_000)))
        self.assertIn("RESOURCE_EXHAUSTED", self.refusal(kv.Put, put(b"a", 50_000_000)))
        kv.Put(put(b"a", 1_500_000))
        kv.Put(put(b"b", 1_500_000))
        eventually(lambda: self.metric(1, "keys") == 2)
        self.assertIn("database space exceeded", self.refusal(kv.Put, put(b"c", 1_500_000)))
        everything = etcdrpc.RequestOp(request_range=etcdrpc.RangeRequest(key=b"a", range_end=b"z"))
        self.assertIn("exceeds 64MiB",
                      self.refusal(kv.Txn, etcdrpc.TxnRequest(success=[everything] * 100)))
        kv.DeleteRange(etcdrpc.DeleteRangeRequest(key=b"a"))
        eventually(lambda: self.metric(1, "keys") == 1)
        kv.Put(put(b"c", 1_500_000))
        self.assertEqual(len(self.kv(2).Range(everything.request_range).kvs[1].value), 1_500_000)


unittest.main()
