"""Starts real clusters for the tests in this folder. WHITEWATER names the program."""
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

# While its calls fail, Python's gRPC would look at a new connection only every five seconds.
os.environ["GRPC_CLIENT_CHANNEL_BACKUP_POLL_INTERVAL_MS"] = "20"
try:
    import grpc
    from etcd3 import etcdrpc
except ImportError:
    print("skipped: run tools/setup --server --clients")
    sys.exit(77)

WHITEWATER = os.path.abspath(os.environ["WHITEWATER"])


def free_ports():
    """Returns the first of 30 free ports. They are below those that the kernel hands out."""
    for base in range(20_000 + os.getpid() % 100 * 100, 32_000, 30):
        try:
            for port in range(base, base + 30):
                socket.create_server(("127.0.0.1", port)).close()
            return base
        except OSError:
            continue
    raise RuntimeError("no free ports")


def eventually(condition, seconds=40):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise AssertionError("a condition never became true")
        time.sleep(0.05)


class ClusterTest(unittest.TestCase):
    """Each test has a folder of its own, and in it a cluster of three."""

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="whitewater-"))
        self.cluster = self.folder / "whitewater-cluster"
        self.base = free_ports()
        self.addCleanup(shutil.rmtree, self.folder)
        self.addCleanup(self.run_tool, "cluster", "stop", code=None)

    def port(self, server, offset=0):
        return self.base + 10 * (server - 1) + offset

    def endpoint(self, server):
        return f"127.0.0.1:{self.port(server)}"

    def start(self, settings=""):
        self.cluster.mkdir(exist_ok=True)
        servers = [{"id": n, "client": self.endpoint(n), "peer": f"127.0.0.1:{self.port(n, 1)}",
                    "metrics": f"127.0.0.1:{self.port(n, 2)}"} for n in (1, 2, 3)]
        (self.cluster / "cluster.yaml").write_text(
            f"name: test\nservers: {json.dumps(servers)}\n{settings}\n")
        self.run_tool("cluster", "start")

    def execute(self, command, code, text):
        """Returns everything that the command prints. It must exit with `code`, unless None."""
        done = subprocess.run([str(word) for word in command], cwd=self.folder, input=text,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=120, check=False)
        if code is not None:
            self.assertEqual(done.returncode, code, f"{command}\n{done.stdout[:2000]}")
        return done.stdout

    def run_tool(self, *words, code=0, text=""):
        return self.execute([WHITEWATER, *words], code, text)

    def etcdctl(self, server, *words, code=0, text=""):
        return self.execute(["etcdctl", "--endpoints", self.endpoint(server), *words], code, text)

    def channel(self, server):
        channel = grpc.insecure_channel(self.endpoint(server), [
            ("grpc.max_receive_message_length", -1), ("grpc.enable_http_proxy", 0),
            ("grpc.initial_reconnect_backoff_ms", 100), ("grpc.max_reconnect_backoff_ms", 100)])
        self.addCleanup(channel.close)
        return channel

    def kv(self, server):
        return etcdrpc.KVStub(self.channel(server))

    def refusal(self, call, request, **options):
        with self.assertRaises(grpc.RpcError) as caught:
            call(request, **options)
        return f"{caught.exception.code().name}: {caught.exception.details()}"

    def status(self):
        """Returns the words of each server's row."""
        rows = self.run_tool("cluster", "status", code=None).splitlines()[1:4]
        return {n: row.split() for n, row in enumerate(rows, 1)}

    def leader(self):
        while True:
            leaders = [n for n, row in self.status().items() if row[1] == "leader"]
            if len(leaders) == 1:
                return leaders[0]
            eventually(lambda: any(row[1] == "leader" for row in self.status().values()))

    def process(self, server):
        return int(self.status()[server][-2])

    def metric(self, server, name):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://127.0.0.1:{self.port(server, 2)}/metrics") as page:
            lines = [line.split() for line in page.read().decode().splitlines()]
        return {words[0]: float(words[1]) for words in lines if words[0] != "#"}[f"whitewater_{name}"]

    def events(self, server):
        lines = (self.cluster / f"n{server}.log").read_text().splitlines()
        return [json.loads(line)["event"] for line in lines]
