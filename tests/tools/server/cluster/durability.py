#!/usr/bin/python3 -B
"""What real servers do about kill -9, full disks, and damaged, lost, or copied data."""
import os
import pathlib
import resource
import shutil
import subprocess
import threading
import unittest

from harness import WHITEWATER, ClusterTest, etcdrpc, eventually, grpc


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
                ("in version 3 of the format", lambda: flip("manifest", 3, ord("2") ^ ord("3"))),
                ("'starts' has a wrong checksum", lambda: flip("starts", 9)),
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


class Copies(ClusterTest):
    """A folder is put back from a copy, as from a backup or the snapshot of a virtual machine."""

    LATER_START = "a peer knows of a later start of this server"
    LONGER_LOG = "a peer knows that this server acknowledged a longer log"

    def copy(self, server: int) -> pathlib.Path:
        return shutil.copytree(self.cluster / f"n{server}", self.folder / f"copy{server}")

    def put_back(self, server: int) -> None:
        shutil.move(self.cluster / f"n{server}", self.folder / f"latest{server}")
        shutil.copytree(self.folder / f"copy{server}", self.cluster / f"n{server}")

    def serve(self, server: int) -> str:
        """Runs the server, which must refuse its data. Returns its log."""
        return self.run_tool("serve", "--config", self.cluster / "cluster.yaml", "--node", server,
                             code=2)

    def put_everywhere(self, key: str, via: int = 1) -> None:
        """Returns when each server has the key on its disk, and has told the others."""
        answer = self.kv(via).Put(etcdrpc.PutRequest(key=key.encode()), timeout=30,
                                  wait_for_ready=True)
        for server in (1, 2, 3):
            eventually(lambda: self.metric(server, "revision") >= answer.header.revision)

    def test_a_copy_from_before_a_start_is_refused_by_a_peer_that_has_restarted(self) -> None:
        self.start()
        self.run_tool("cluster", "stop", 3)
        self.copy(3)
        self.run_tool("cluster", "start")
        self.put_everywhere("x", via=3)
        eventually(lambda: self.metric(3, "peers_connected") == 2)
        self.run_tool("cluster", "kill", 1, 2, 3)
        self.put_back(3)
        for _ in range(3):  # alone, it counts more starts than the others know of
            self.run_tool("cluster", "start", 3)
            self.run_tool("cluster", "stop", 3)
        self.run_tool("cluster", "start", 1)
        self.assertIn(self.LATER_START, self.serve(3))
        self.run_tool("cluster", "stop")
        self.assertIn(self.LATER_START, self.serve(3), "it must remember the refusal")
        shutil.rmtree(self.cluster / "n3")
        shutil.move(self.folder / "latest3", self.cluster / "n3")
        self.run_tool("cluster", "start")
        self.put_everywhere("y", via=3)

    def check_copy_of_running_server(self, server: int, witness: int) -> None:
        self.put_everywhere("before")
        self.run_tool("cluster", "pause", server)
        self.copy(server)
        self.run_tool("cluster", "resume", server)
        for number in range(20):
            self.put_everywhere(f"after{number}")
        self.run_tool("cluster", "kill", 1, 2, 3)
        self.put_back(server)
        self.run_tool("cluster", "start", witness)
        self.assertIn(self.LONGER_LOG, self.serve(server))

    def test_a_copy_of_a_running_leader_is_refused(self) -> None:
        self.start("election: 2s..3s")
        leader = self.leader()
        self.check_copy_of_running_server(leader, witness=leader % 3 + 1)

    def test_a_copy_of_a_running_follower_is_refused_by_the_other_follower(self) -> None:
        self.start()
        follower, other = {1, 2, 3} - {self.leader()}
        self.check_copy_of_running_server(follower, witness=other)

    def test_only_one_of_two_running_copies_goes_on(self) -> None:
        self.start()
        self.put_everywhere("x")
        self.run_tool("cluster", "pause", 3)
        self.copy(3)
        settings = (self.cluster / "cluster.yaml").read_text()
        for offset in (0, 1, 2):
            settings = settings.replace(f":{self.port(3, offset)}", f":{self.port(3, offset + 3)}")
        (self.folder / "second.yaml").write_text(settings)
        (self.folder / "copy3").rename(self.folder / "n3")
        second = subprocess.Popen([WHITEWATER, "serve", "--config", "second.yaml", "--node", "3"],
                                  cwd=self.folder, stderr=subprocess.DEVNULL)
        self.addCleanup(second.wait)
        self.addCleanup(second.kill)
        self.run_tool("cluster", "resume", 3)
        first_log = self.cluster / "n3.log"
        eventually(lambda: second.poll() == 2 or "is outdated" in first_log.read_text())
        self.run_tool("put", "--endpoints", self.endpoint(1), "--timeout", "20s", "y", "1")

    def test_a_copy_that_nobody_notices_acknowledges_only_what_it_writes(self) -> None:
        self.start()
        self.run_tool("cluster", "stop", 3)
        self.copy(3)
        self.run_tool("cluster", "start")
        self.put_everywhere("old", via=3)
        self.run_tool("cluster", "stop")
        self.put_back(3)
        for server in (1, 2):
            (self.cluster / f"n{server}/peers").unlink()
        self.run_tool("cluster", "start")
        answer = self.run_tool("put", "--endpoints", self.endpoint(3), "--timeout", "2s", "new",
                               "1", code=None)
        if answer.startswith("ok"):
            self.assertEqual(self.run_tool("get", "new"), "1\n")
        else:
            self.assertIn("may still take effect", answer)

    def test_a_moved_folder_and_copies_of_a_stopped_cluster_start(self) -> None:
        self.start()
        self.put_everywhere("kept")
        self.run_tool("cluster", "stop")
        for server in (1, 2, 3):
            self.copy(server)
        self.run_tool("cluster", "start")
        self.put_everywhere("lost", via=3)
        self.run_tool("cluster", "stop")
        for server in (1, 2, 3):
            self.put_back(server)
        self.run_tool("cluster", "start")
        self.run_tool("cluster", "kill", 3)
        shutil.move(self.cluster / "n3", self.folder / "elsewhere")
        settings = self.cluster / "cluster.yaml"
        settings.write_text(settings.read_text().replace('"id": 3', '"id": 3, data: ../elsewhere'))
        self.run_tool("cluster", "start")
        self.put_everywhere("new", via=3)
        self.assertEqual(self.run_tool("get", "--prefix", ""), "kept\t\nnew\t\n")


unittest.main()
