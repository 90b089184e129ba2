"""Three real servers, each in a network namespace of its own, and the faults that can hit them."""
import os
import signal
import subprocess

SERVERS = (1, 2, 3)
CLIENTS = "whitewater-clients"  # the namespace of the clients and the bridge
ELECTION, HEARTBEAT = "500ms..1s", "50ms"


def address(server):
    return f"10.77.0.{server}"


def namespace(server):
    return f"whitewater-n{server}"


def ip(words):
    subprocess.run(["ip", *words.split()], check=True)


def remove_network():
    for name in (CLIENTS, *map(namespace, SERVERS)):
        subprocess.run(["ip", "netns", "delete", name], stderr=subprocess.DEVNULL, check=False)


def create_network():
    """Nothing connects these namespaces to the machine's own network."""
    ip(f"netns add {CLIENTS}")
    ip(f"-n {CLIENTS} link add switch up type bridge")
    ip(f"-n {CLIENTS} address add {address(100)}/24 dev switch")
    for server in SERVERS:
        own = namespace(server)
        ip(f"netns add {own}")
        ip(f"-n {CLIENTS} link add n{server} up master switch type veth peer name eth0 netns {own}")
        ip(f"-n {own} address add {address(server)}/24 dev eth0")
        ip(f"-n {own} link set eth0 up")


class Hosts:
    def __init__(self, whitewater, folder):
        self.whitewater, self.folder = whitewater, folder
        self.processes = {}
        self.deaf = set()
        servers = "".join(f"  - {{id: {n}, client: '{address(n)}:2379', peer: '{address(n)}:2380'}}\n"
                          for n in SERVERS)
        (folder / "cluster.yaml").write_text(
            f"name: faults\nelection: {ELECTION}\nheartbeat: {HEARTBEAT}\nsnapshot-every: 200\n"
            f"servers:\n{servers}")

    def repair(self):
        """Ends all faults. A server that has ended by itself is a failure of the test."""
        for server in self.deaf:
            self.nft(server, "flush ruleset")
        self.deaf.clear()
        for server in SERVERS:
            if server not in self.processes:
                self.start(server)
            elif self.processes[server].poll() is not None:
                raise SystemExit(f"FAILED: n{server} has ended; see {self.folder}/n{server}.log")
            os.kill(self.processes[server].pid, signal.SIGCONT)

    def start(self, server):
        with open(self.folder / f"n{server}.log", "a", encoding="utf-8") as log:
            self.processes[server] = subprocess.Popen(
                ["ip", "netns", "exec", namespace(server), self.whitewater, "serve",
                 "--config", self.folder / "cluster.yaml", "--node", str(server)],
                stderr=log, start_new_session=True)

    def kill(self, *servers):
        processes = [self.processes.pop(server) for server in servers]
        for process in processes:
            process.kill()
        for process in processes:
            process.wait()

    def pause(self, server):
        os.kill(self.processes[server].pid, signal.SIGSTOP)

    def cut(self, server, others, directions=("input", "output")):
        """Drops the packets between the server and the others, without a word to either."""
        peers = ", ".join(map(address, others))
        chains = "".join(f"chain {hook} {{ type filter hook {hook} priority 0; "
                         f"ip {'saddr' if hook == 'input' else 'daddr'} {{ {peers} }} drop; }}\n"
                         for hook in directions)
        self.nft(server, f"table ip faults {{\n{chains}}}\n")
        self.deaf.add(server)

    def isolate(self, server):
        self.cut(server, set(SERVERS) - {server})

    @staticmethod
    def nft(server, rules):
        subprocess.run(["nsenter", f"--net=/run/netns/{namespace(server)}", "nft", "-f", "-"],
                       input=rules, text=True, check=True)
