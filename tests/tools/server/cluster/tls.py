#!/usr/bin/python3 -B
"""With TLS, only those whom the authority knows get in, as clients or as servers."""
import unittest

from harness import ClusterTest, eventually

SETTINGS = """
client-tls: {certificate: ../server.pem, key: ../server.key, authority: ../ca.pem}
peer-tls: {certificate: ../server.pem, key: ../server.key, authority: ../ca.pem}
"""


class Tls(ClusterTest):
    def certify(self, name, address=None, signer="ca"):
        signed = ["-CA", f"{signer}.pem", "-CAkey", f"{signer}.key",
                  "-addext", f"subjectAltName=IP:{address}"] if address else []
        self.execute(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "group:P-256",
                      "-nodes", "-subj", f"/CN={name}", "-keyout", f"{name}.key",
                      "-out", f"{name}.pem", *signed], 0, "")

    def setUp(self):
        super().setUp()
        self.certify("ca")
        self.certify("other-ca")
        self.certify("server", "127.0.0.1")
        self.certify("client", "192.0.2.1")
        self.certify("stranger", "127.0.0.1", "other-ca")
        self.start(SETTINGS)

    def test_clients_need_a_certificate(self):
        client = ("--cacert", "ca.pem", "--cert", "client.pem", "--key", "client.key")
        self.etcdctl(2, *client, "put", "a", "1")
        self.assertEqual(self.run_tool("get", "a"), "1\n")
        get = ("get", "a", "--endpoints", self.endpoint(1))
        self.run_tool(*get, *client)
        self.run_tool(*get, code=4)
        self.run_tool(*get, "--cacert", "ca.pem", code=4)
        self.run_tool(*get, "--cacert", "other-ca.pem", *client[2:], code=4)
        self.run_tool(*get, *client[:2], "--cert", "stranger.pem", "--key", "stranger.key", code=4)
        self.assertIn("cannot use this file", self.run_tool(*get, "--cacert", "ca.key", code=2))

    def test_peers_need_a_certificate_for_their_address(self):
        config = self.cluster / "cluster.yaml"
        good = config.read_text()
        for name in ("stranger", "client"):
            self.run_tool("cluster", "stop", 3)
            log = self.cluster / "n1.log"
            clients, peers = good.split("peer-tls")
            config.write_text(clients + "peer-tls" + peers.replace("server.", f"{name}."))
            self.run_tool("cluster", "start", 3)
            eventually(lambda: "certificate verify failed" in log.read_text())
            self.assertEqual(self.metric(1, "peers_connected"), 1)
            self.assertEqual(self.metric(3, "leader"), 0)


unittest.main()
