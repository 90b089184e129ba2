"""Connects example_raft.py to Whitewater. That is only an example: import yours instead."""
import pickle

import example_raft as raft
import whitewater as ww


class Adapter(ww.Server):
    def __init__(self, start: ww.Start) -> None:
        self.disk = start.disk
        timeout = (start.election_timeout_min, start.election_timeout_max)
        config = raft.Config(start.id, start.peers, timeout, start.heartbeat_interval, start.batch)
        self.node = raft.Node(config, host=self)

    # Whitewater calls the following methods.

    def tick(self) -> None:
        self.node.on_deadline()

    def receive(self, sender: int, data: bytes) -> None:
        if reply := self.node.handle(sender, pickle.loads(data)):
            self.send(sender, reply)

    def propose(self, id: int, command: bytes) -> None:
        if not self.node.submit(command):
            ww.refuse(id, self.node.leader)

    def status(self) -> ww.Status:
        node = self.node
        return ww.Status(role=ww.Role[node.role.upper()], term=node.term, leader=node.leader,
                         commit_index=node.commit_index, applied_index=node.commit_index,
                         next_tick=node.deadline, match_index=node.match_index, votes=node.votes)

    # The Raft library calls the following methods.

    def load(self) -> tuple[int, int | None, list[raft.Entry]]:
        log = [raft.Entry(entry.term, entry.data) for entry in self.disk.entries()]
        return self.disk.term, self.disk.voted_for, log

    def save_vote(self, term: int, voted_for: int | None) -> None:
        self.disk.save(term=term, voted_for=voted_for)

    def save_entries(self, first_index: int, entries: list[raft.Entry]) -> None:
        self.disk.save(first_index=first_index, entries=[
            ww.Entry(term, command, ww.EntryKind.COMMAND if command else ww.EntryKind.NOOP)
            for term, command in entries])

    def send(self, to: int, rpc: raft.Rpc) -> None:
        ww.send(to, message_for(rpc))

    def apply(self, index: int, command: bytes) -> None:
        ww.apply(index, command)


def message_for(rpc: raft.Rpc) -> ww.Message:
    """Encodes an RPC, and tells the checks what it says."""
    data, kinds = pickle.dumps(rpc), ww.MessageKind
    match rpc:
        case raft.RequestVote():
            return ww.Message(data, kinds.REQUEST_VOTE, term=rpc.term,
                              index=rpc.last_index, last_term=rpc.last_term)
        case raft.VoteReply():
            return ww.Message(data, kinds.REQUEST_VOTE_REPLY, term=rpc.term, accepted=rpc.granted)
        case raft.AppendEntries():
            return ww.Message(data, kinds.APPEND_ENTRIES, term=rpc.term,
                              index=rpc.prev_index + len(rpc.entries),
                              last_term=rpc.entries[-1].term if rpc.entries else rpc.prev_term,
                              prev_index=rpc.prev_index, prev_term=rpc.prev_term,
                              commit_index=rpc.commit_index)
        case raft.AppendReply():
            return ww.Message(data, kinds.APPEND_ENTRIES_REPLY, term=rpc.term,
                              accepted=rpc.success, index=rpc.last_index if rpc.success else 0)


if __name__ == "__main__":
    ww.serve(Adapter, ww.Raft("example (not your Raft)", "1", obeys=ww.Obeys.BATCH))
