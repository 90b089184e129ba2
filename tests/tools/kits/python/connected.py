"""The example over connections, which must deliver each message until they break."""
import pickle

import whitewater as ww
from adapter import Adapter, message_for


class Connected(Adapter):
    def __init__(self, start):
        super().__init__(start)
        self.sent, self.received = {}, {}

    def connected(self, peer):
        assert peer not in self.sent
        self.sent[peer] = self.received[peer] = 0

    def disconnected(self, peer):
        print("disconnected", peer)
        del self.sent[peer], self.received[peer]

    def send(self, to, rpc):
        message = message_for(rpc)
        if to in self.sent:
            self.sent[to] += 1
        message.data = pickle.dumps((self.sent.get(to), message.data))
        ww.send(to, message)

    def receive(self, sender, data):
        number, data = pickle.loads(data)
        self.received[sender] += 1
        assert number == self.received[sender]
        super().receive(sender, data)


ww.serve(Connected, ww.Raft("connected", needs=ww.Needs.ORDERED_LINKS))
