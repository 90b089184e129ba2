"""The Python example as a cluster that commits an entry before the first step."""
from unittest import mock

import pipe

with mock.patch("pipe.serve"):
    from raft import Server

FORMS_CLUSTER, NEEDS_THREE_VOTERS = 1 << 27, 256


class Forming(Server):
    supports = Server.supports | FORMS_CLUSTER
    needs = NEEDS_THREE_VOTERS

    def status(self):
        if self.commit_index > 0:
            pipe.write("I")
        return super().status()


pipe.serve("forming", "1", Forming)
