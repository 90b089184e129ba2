name: example
servers:
  - {id: 1, client: "http://h:1/", peer: "https://h:2", metrics: "http://h:3/metrics", data: ~/data}
  - {id: 2, client: "h:4", peer: "h:5", metrics: false}
election: 300 ms .. 2 s
heartbeat: ~
request-timeout: 1.5min
snapshot-every: 10_000
max-request: 1.5 MB
max-store: 1GiB
journal: true
client-tls: null
peer-tls: {certificate: a, key: b, authority: c}
