name: example
servers:
  - id: 1
    client: 10.0.0.1:2379
    peer: 10.0.0.1:2380
    metrics: 10.0.0.1:2381
    data: /var/lib/whitewater
  - {id: 2, client: "two.example.org:2379", peer: "two.example.org:2380"}
  - {id: 3, client: "[fd00::3]:2379", peer: "[fd00::3]:2380"}
election: 500ms..1s
heartbeat: 50ms
request-timeout: 7s
snapshot-every: 100000
max-request: 1536KiB
max-store: 256MiB
journal: off
client-tls: {certificate: server.pem, key: server.key}
peer-tls: {certificate: server.pem, key: server.key, authority: ca.pem}
