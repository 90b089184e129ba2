name: stored-2
servers:
  - {id: 1, client: "127.0.0.1:24501", peer: "127.0.0.1:24502", metrics: "127.0.0.1:24503", data: n1}
  - {id: 2, client: "127.0.0.1:24504", peer: "127.0.0.1:24505", data: n2}
  - {id: 3, client: "127.0.0.1:24506", peer: "127.0.0.1:24507", data: n3}
