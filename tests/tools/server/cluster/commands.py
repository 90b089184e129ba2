#!/usr/bin/python3 -B
"""The commands for real clusters, and etcd's clients, as a user would try them."""
import concurrent.futures
import json
import os
import threading
import unittest
import unittest.mock
from collections.abc import Iterator

from harness import ClusterTest, etcdrpc, eventually, grpc


class Commands(ClusterTest):
    def test_a_newcomer_starts_a_cluster_and_uses_it(self):
        self.run_tool("cluster", "status", code=2)
        self.assertIn("leader", self.run_tool("cluster", "start", "--port", self.base))
        self.run_tool("cluster", "start", "--nodes", 5, code=2)
        self.assertEqual(self.run_tool("put", "a/1", "one"), "ok, revision 2\n")
        self.run_tool("put", "a/2", "-", text="two\nlines")
        self.assertEqual(self.run_tool("get", "a/2"), "two\nlines\n")
        self.assertEqual(self.run_tool("get", "--prefix", "a/").splitlines()[0], "a/1\tone")
        self.run_tool("cluster", "kill", "leader")
        self.assertEqual(self.run_tool("delete", "--prefix", "a"), "deleted 2 keys\n")
        self.run_tool("get", "a/1", code=1)
        self.run_tool("put", "", "x", code=2)
        self.run_tool("cluster", "kill", 4, code=2)
        self.run_tool("cluster", "stop")
        self.assertIn("nothing was sent", self.run_tool("put", "a", "b", code=4))
        self.run_tool("bench", "--for", "100ms", code=4)

    def test_etcdctl_works_with_each_server(self):
        self.start()
        self.etcdctl(1, "put", "a", "1")
        self.assertEqual(self.etcdctl(2, "get", "a"), "a\n1\n")
        transaction = 'value("a") = "1"\n\nput a 2\nput b 3\n\nget a\n\n'
        self.assertIn("SUCCESS", self.etcdctl(3, "txn", text=transaction))
        self.assertEqual(self.etcdctl(1, "txn", text=transaction), "FAILURE\n\na\n2\n")
        self.assertEqual(self.etcdctl(2, "del", "--prefix", ""), "2\n")
        states = json.loads(self.etcdctl(1, "endpoint", "status", "--cluster", "-w", "json"))
        self.assertEqual([each["Status"]["leader"] for each in states], [self.leader()] * 3)
        self.assertIn("has only Range", self.etcdctl(1, "lease", "grant", 5, code=1))
        self.assertEqual(self.metric(3, 'requests_total{method="Txn",code="0"}'), 1)

    def test_a_health_check_finds_no_alarms(self) -> None:
        self.start()
        self.assertIn("is healthy", self.etcdctl(1, "endpoint", "health"))
        self.assertEqual(self.etcdctl(2, "alarm", "list"), "")  # since 3.5, a part of that check
        self.assertEqual(self.etcdctl(2, "alarm", "disarm"), "")
        alarm = etcdrpc.MaintenanceStub(self.channel(3)).Alarm
        self.assertEqual(alarm(etcdrpc.AlarmRequest()).header.member_id, 3)
        self.assertIn("UNIMPLEMENTED", self.refusal(alarm, etcdrpc.AlarmRequest(action="ACTIVATE")))

    def test_calls_that_we_lack_are_refused_for_good(self) -> None:
        self.start()
        is_over = threading.Event()
        self.addCleanup(is_over.set)

        def never_ending(messages: list[bytes]) -> Iterator[bytes]:
            yield from messages
            is_over.wait()

        channel = self.channel(1)
        for method in ("Watch/Watch", "Lease/LeaseKeepAlive", "Maintenance/Snapshot"):
            call = channel.stream_stream(f"/etcdserverpb.{method}")
            for requests in (iter([]), never_ending([]), never_ending([b""])):
                self.assertIn("UNIMPLEMENTED: this server has only",
                              self.refusal(next, call(requests, timeout=20)))
        self.assertIn("has only Range", self.etcdctl(1, "watch", "a", code=5))
        self.assertIn("has only Range", self.etcdctl(1, "lease", "keep-alive", "--once", 1, code=2))
        put = etcdrpc.PutRequest(key=b"a", value=b"x" * 1_000)
        self.assertEqual(self.refusal(self.kv(1).Put, put, compression=grpc.Compression.Gzip),
                         "UNIMPLEMENTED: messages must not be compressed")

    def listen_as_another_store(self, port: int) -> list[object]:
        """Returns the list of the writes that it gets."""
        writes = []

        class Store(etcdrpc.KVServicer, etcdrpc.MaintenanceServicer):
            def Status(self, _request: object, _context: object) -> object:
                return etcdrpc.StatusResponse(version="3.6.0", leader=1)

            def Put(self, request: object, _context: object) -> object:
                writes.append(request)
                return etcdrpc.PutResponse()

            DeleteRange = Put

        server = grpc.server(concurrent.futures.ThreadPoolExecutor(2),
                             options=[("grpc.so_reuseport", 0)])
        etcdrpc.add_KVServicer_to_server(Store(), server)
        etcdrpc.add_MaintenanceServicer_to_server(Store(), server)
        try:
            bound = server.add_insecure_port(f"127.0.0.1:{port}")
        except RuntimeError:
            bound = 0
        if bound != port:
            self.skipTest(f"another program has port {port}")
        server.start()
        self.addCleanup(lambda: server.stop(0).wait())
        return writes

    def test_nothing_is_written_to_another_store_on_the_usual_port(self) -> None:
        writes = self.listen_as_another_store(2379)
        self.assertIn("--endpoints", self.run_tool("bench", "--for", "100ms", code=2))
        for words in (("put", "a", "1"), ("delete", "--prefix", "")):
            self.assertIn("not a server of Whitewater", self.run_tool(*words, code=2))
        self.assertEqual(writes, [])

    def test_nothing_is_written_to_another_store_on_the_port_of_a_cluster(self) -> None:
        writes = self.listen_as_another_store(self.base)
        self.run_tool("cluster", "start", "--nodes", 1, "--port", self.base, code=4)
        for words in (("put", "a", "1"), ("delete", "a"), ("bench", "--for", "100ms")):
            self.assertIn("not a server of Whitewater", self.run_tool(*words, code=2))
        self.assertEqual(writes, [])
        self.run_tool("put", "--endpoints", self.endpoint(1), "a", "1")
        self.assertEqual(len(writes), 1)

    def test_options_take_the_spellings_of_the_settings(self) -> None:
        self.start()
        settings = (self.cluster / "cluster.yaml").read_text()
        (self.folder / "other.yaml").write_text(settings.replace("name: test", "name: other"))
        with unittest.mock.patch.dict(os.environ, HOME=str(self.folder)):
            self.run_tool("cluster", "status", "--dir=~/whitewater-cluster")
            self.assertIn("another cluster",
                          self.run_tool("put", "--config=~/other.yaml", "a", "1", code=2))
        self.run_tool("bench", "--endpoints", f"http://{self.endpoint(1)}/, {self.endpoint(2)}",
                      "--for", "100 ms", "--timeout", "1m", "--value-size", "1.5 kB", "--keys", 1)
        self.assertEqual(len(self.run_tool("get", "--prefix", "").split()[1]), 1_500)

    def test_a_server_without_a_majority_answers_as_etcd_does(self):
        self.start("request-timeout: 3s")
        lonely = self.leader()
        kv = self.kv(lonely)
        kv.Put(etcdrpc.PutRequest(key=b"x", value=b"old"))
        self.run_tool("cluster", "partition", lonely)
        eventually(lambda: self.metric(lonely, "leader") == 0)
        self.run_tool("put", "x", "new")
        read = etcdrpc.RangeRequest(key=b"x")
        self.assertIn("UNAVAILABLE: etcdserver:", self.refusal(kv.Range, read))
        self.assertIn("DEADLINE_EXCEEDED", self.refusal(kv.Range, read, timeout=0.2))
        self.assertEqual(self.refusal(kv.Range, read, timeout=2, metadata=[("hasleader", "true")]),
                         "UNAVAILABLE: etcdserver: no leader")
        stale = kv.Range(etcdrpc.RangeRequest(key=b"x", serializable=True))
        self.assertEqual(stale.kvs[0].value, b"old")
        self.run_tool("cluster", "heal")
        eventually(lambda: self.metric(lonely, "leader") != 0)
        self.assertEqual(kv.Range(read).kvs[0].value, b"new")

    def test_a_large_read_waits_until_its_server_has_caught_up(self):
        self.start()
        leader = self.leader()
        late = leader % 3 + 1
        for letter in "abc":
            self.run_tool("cluster", "partition", late)
            self.run_tool("put", "--endpoints", self.endpoint(leader), "x", "-", text=letter * 10**6)
            answer = self.kv(late).Range.future(etcdrpc.RangeRequest(key=b"x"))
            self.run_tool("cluster", "heal")
            self.assertEqual(answer.result().kvs[0].value[:3].decode(), letter * 3)

    def test_a_leader_that_stops_hands_over(self):
        self.start("election: 2s..3s")
        old = self.leader()
        self.run_tool("cluster", "stop", old)
        self.run_tool("cluster", "status")  # too early for an election after a timeout
        self.assertEqual(self.events(old)[-1], "stopped")

    def test_the_journals_of_an_incident_become_a_trace(self):
        self.start("journal: 64MiB\nsnapshot-every: 100")
        load = ("bench", "--for", "1s", "--clients", 4, "--reads", "50%", "--keys", 3)
        for fault, repair in (("kill", "start"), ("partition", "heal")):
            self.run_tool("cluster", fault, self.leader())
            self.run_tool("put", fault, "yes", "--timeout", "20s", code=None)
            self.run_tool(*load)
            self.run_tool("cluster", repair)
        self.run_tool("trace", "merge", self.cluster)
        verdict = json.loads(self.run_tool("check", "cluster.trace", "--json"))
        self.assertGreater(verdict["operations"], 10)
        events = self.run_tool("trace", "cluster.trace", "--to", "jsonl")
        for word in ('"text":"crash n', '"text":"restart n', '"text":"partition n', '"drop":"cut"'):
            self.assertIn(word, events)
        self.run_tool("view", "cluster.trace")
        self.run_tool("trace", "merge", self.cluster / "n1", code=2)


unittest.main()
