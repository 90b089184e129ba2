#!/usr/bin/python3 -B
"""What real servers do about kill -9, full disks, and damaged or lost data."""
import os
import resource
import shutil
import threading
import unittest

from harness import ClusterTest, etcdrpc, eventually, grpc


class Durability(ClusterTest):
    def test_killing_servers_under_load_loses_no_acknowledged_write(self):
        self.start("snapshot-every: 200")
        acknowledged = []
        is_over = threading.Event()

        def write(name, kv):
            for number in range(10**6):
                if is_over.is_set():
                    return
                key = f"{name}/{number}".encode()
                try:
                    kv.Put(etcdrpc.PutRequest(key=key, value=key), timeout=5)
                    acknowledged.append(key)
                except grpc.RpcError:
                    is_over.wait(0.05)

        def await_writes(count):
            enough = len(acknowledged) + count
            eventually(lambda: len(acknowledged) > enough)

        writers = [threading.Thread(target=write, args=(n, self.kv(n % 3 + 1))) for n in range(9)]
        self.addCleanup(is_over.set)
        for writer in writers:
            writer.start()
        await_writes(200)
        first = self.leader()
        self.run_tool("cluster", "kill", first)
        await_writes(700)
        self.run_tool("cluster", "start")
        eventually(lambda: "received a snapshot" in self.events(first))
        self.run_tool("cluster", "kill", 1, 2, 3)
        self.run_tool("cluster", "start")
        await_writes(100)
        is_over.set()
        for writer in writers:
            writer.join()
        pairs = self.kv(first).Range(etcdrpc.RangeRequest(key=b"\0", range_end=b"\0")).kvs
        self.assertLessEqual(set(acknowledged), {pair.value for pair in pairs})
        self.assertEqual({pair.version for pair in pairs}, {1}, "a retry was executed twice")

    def test_a_server_with_a_full_disk_forwards_and_comes_back(self):
        self.start()
        full = self.leader()
        process = self.process(full)
        kv = self.kv(full)
        unlimited = resource.RLIM_INFINITY
        resource.prlimit(process, resource.RLIMIT_FSIZE, (100_000, unlimited))
        for number in range(10):
            kv.Put(etcdrpc.PutRequest(key=b"%d" % number, value=b"x" * 30_000))
        self.assertEqual(self.metric(full, "up"), 0)
        self.assertIn("File too large", self.run_tool("cluster", "status"))
        resource.prlimit(process, resource.RLIMIT_FSIZE, (unlimited, unlimited))
        eventually(lambda: self.metric(full, "up") == 1 and self.metric(full, "keys") == 10)

    def test_a_snapshot_frees_the_disk(self):
        self.start("snapshot-every: 10")
        kv = self.kv(1)
        for _ in range(100):
            kv.Put(etcdrpc.PutRequest(key=b"x", value=b"x" * 50_000))
        log = self.cluster / "n1/log.000000"
        eventually(lambda: log.stat().st_blocks * 512 < 1_500_000 < log.stat().st_size)

    def test_a_server_refuses_data_that_it_cannot_trust(self):
        self.start()
        self.run_tool("put", "a", "1")
        eventually(lambda: self.metric(1, "keys") == 1 and self.metric(1, "peers_connected") == 2)
        serve = ("serve", "--config", self.cluster / "cluster.yaml", "--node", 1)
        self.assertIn("another server, process", self.run_tool(*serve, code=2))
        self.run_tool("cluster", "stop", 1)
        data = self.cluster / "n1"
        intact = shutil.copytree(data, self.folder / "intact")

        def flip(name, offset, bits=1):
            content = bytearray((data / name).read_bytes())
            content[offset] ^= bits
            (data / name).write_bytes(content)

        # Usually only the file `synced` reveals damage at the end of the log. After a late
        # election, the file `meta` does, too, and the message has other words.
        for words, damage in (
                ("in the file 'log' at byte 0", lambda: flip("log.000000", 20)),
                ("the file 'log'", lambda: flip("log.000000", -9)),
                ("the file 'log'", lambda: os.truncate(data / "log.000000", 10)),
                ("'log'", (data / "log.000000").unlink),
                ("'meta'", (data / "meta.000000").unlink),
                ("'synced' is missing", (data / "synced").unlink),
                ("far beyond the others", (data / "log.999999").touch),
                ("wrong checksum", lambda: flip("manifest", 30)),
                ("in version 2 of the format", lambda: flip("manifest", 3, ord("1") ^ ord("2"))),
                ("'manifest' is missing", (data / "manifest").unlink),
                ("belongs to n2", lambda: shutil.copy(self.cluster / "n2/manifest", data)),
                ("knows this server with other data", lambda: shutil.rmtree(data))):
            damage()
            self.assertIn(words, self.run_tool(*serve, code=2))
            shutil.rmtree(data)
            shutil.copytree(intact, data)
        with open(data / "log.000000", "ab") as log:
            log.write(b"RLOG, torn by a power failure")
        self.run_tool("cluster", "start")
        eventually(lambda: self.metric(1, "keys") == 1)


unittest.main()
