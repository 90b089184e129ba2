//! Passes the clients' commands and reads to the library.

use raft::ReadState;
use raft::eraftpb::{Entry, Message, MessageType::MsgPropose};
use whitewater::RequestId;

use crate::adapter::Adapter;
use crate::promises::require;
use crate::version;

impl Adapter {
    pub fn propose(&mut self, id: RequestId, command: Vec<u8>) {
        let may_ask = self.leads() || self.settings.forwards || version::CAN_DISABLE_FORWARDING;
        if may_ask && self.settings.batches_proposals {
            self.proposals.push((Some(id), Entry { data: command.into(), ..Default::default() }));
        } else if !may_ask || self.node.propose(Vec::new(), command).is_err() {
            self.check_dropped_proposal();
            whitewater::refuse(id, self.leader());
        }
    }

    /// Passes the waiting proposals to the library as one message.
    pub fn propose_batch(&mut self) {
        if self.proposals.is_empty() {
            return;
        }
        let (ids, entries): (Vec<_>, Vec<_>) = self.proposals.drain(..).unzip();
        let (from, entries) = (self.node.raft.id, entries.into());
        let batch = Message { msg_type: MsgPropose, from, entries, ..Default::default() };
        if self.node.step(batch).is_err() {
            self.check_dropped_proposal();
            for id in ids.into_iter().flatten() {
                whitewater::refuse(id, self.leader());
            }
        }
    }

    /// Checks that the library had a reason to drop a proposal. Otherwise, the client's retry would
    /// hide the mistake. A leader has three: it is removed, it transfers its leadership, or it has
    /// reached `max_uncommitted_size`, which takes an unapplied entry.
    pub fn check_dropped_proposal(&self) {
        let raft = &self.node.raft;
        let may_be_full = self.limits.uncommitted_bytes != raft::NO_LIMIT
            && self.applied < raft.raft_log.last_index();
        let has_reason =
            raft.prs().get(raft.id).is_none() || raft.lead_transferee.is_some() || may_be_full;
        require(!self.leads() || has_reason, "a leader drops a proposal without a reason");
    }

    /// Asks the library for a read index. The library silently drops the read if there is no
    /// leader, or if this leader hasn't committed in its term. As in TiKV, a server finds that out
    /// by counting the library's reads.
    pub fn read(&mut self, id: RequestId) {
        let before = self.count_reads();
        self.node.read_index(self.context(id));
        let is_forwarded = !self.leads() && self.leader().is_some();
        if !is_forwarded && self.count_reads() == before {
            let is_early = !self.leads() || !self.node.raft.commit_to_current_term();
            require(is_early, "a leader drops a read after it has committed in its term");
            whitewater::refuse(id, self.leader());
        } else {
            self.open_read = Some(id);
        }
    }

    fn count_reads(&self) -> usize {
        self.node.raft.pending_read_count() + self.node.raft.ready_read_count()
    }

    /// Repeats the unanswered read with the same context. For a leader, that looks like a
    /// duplicated message.
    pub fn retry_read(&mut self) {
        if let Some(id) = self.open_read {
            self.node.read_index(self.context(id));
        }
    }

    /// Serves the reads that the library has confirmed. Ignores those that this server had asked
    /// for before a crash.
    pub fn serve_reads(&mut self, reads: Vec<ReadState>) {
        for ReadState { index, request_ctx } in reads {
            let id = u64::from_le_bytes(*request_ctx.first_chunk().expect("it is a context"));
            let is_own = request_ctx.ends_with(&self.node.raft.id.to_le_bytes());
            require(is_own, "a ReadState answers the request of another server");
            if request_ctx == self.context(id) {
                self.open_read.take_if(|open| *open == id);
                whitewater::serve_read(id, index);
            }
        }
    }

    /// Returns bytes that no other read in the cluster has.
    fn context(&self, id: RequestId) -> Vec<u8> {
        [id, self.settings.incarnation, self.node.raft.id].map(u64::to_le_bytes).concat()
    }
}
