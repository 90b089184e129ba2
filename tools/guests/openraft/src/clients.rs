//! Handles the writes and reads of clients.

use std::time::Duration;

use openraft::LinearizerOption;
use openraft::errors::{ClientWriteError, RaftError};
use openraft::raft::linearizable_read::Linearizer;
use whitewater::{RequestId, task};

use crate::encoding::decode;
use crate::messages::Request;
use crate::server::Server;
use crate::types::{Command, LogId, Types, index_of};

/// A leader's answer to a follower's read: the first entry of its term, and its last committed
/// entry.
type Barrier = (LogId, Option<LogId>);

impl Server {
    /// Proposes a command. Refuses it only if the library hasn't appended it, because another
    /// leader may still commit an entry that this server has discarded.
    pub async fn write(&self, id: RequestId, command: Vec<u8>) {
        let result = self.raft.client_write(Command(command)).await;
        if let Err(RaftError::APIError(ClientWriteError::ForwardToLeader(forward))) = result {
            whitewater::refuse(id, forward.leader_id);
        }
    }

    pub async fn read(&self, id: RequestId) {
        match self.read_index().await {
            Some(index) => whitewater::serve_read(id, index),
            None => whitewater::refuse(id, self.other_leader().await),
        }
    }

    async fn read_index(&self) -> Option<u64> {
        let linearizer = match self.other_leader().await {
            Some(leader) if self.options.followers_read => self.ask_leader(leader).await?,
            _ => {
                let policy = self.read_policy().with_relaxed(self.options.relaxes_reads);
                self.raft.get_local_read_linearizer(policy).await.ok()?
            }
        };
        let ready = linearizer.await_ready(&self.raft).await.ok()?;
        // With the option `relaxed-reads`, a read waits only for the leader's first entry, and then
        // sees all that is applied.
        if self.options.relaxes_reads {
            return Some(self.observer.applied_index());
        }
        Some(index_of(*ready.read_log_id().log_id()))
    }

    async fn other_leader(&self) -> Option<u64> {
        self.raft.current_leader().await.filter(|id| id != self.raft.node_id())
    }

    async fn ask_leader(&self, leader: u64) -> Option<Linearizer<Types>> {
        let timeout = Duration::from_millis(self.raft.config().election_timeout_max);
        let call = whitewater::call(leader, Request::Read.message(leader));
        let reply = task::timeout(timeout, call).await;
        let (first, committed) = decode::<Option<Barrier>>(&reply.ok()?)?;
        Some(Linearizer::new(leader, first, committed, None))
    }

    pub async fn barrier_for_follower(&self) -> Option<Barrier> {
        let linearizer = self.raft.get_read_linearizer(self.read_policy()).await.ok()?;
        Some((*linearizer.noop_log_id(), linearizer.committed().copied()))
    }

    /// Returns the policy for reads: ask a quorum, unless the leader has a lease.
    fn read_policy(&self) -> LinearizerOption {
        LinearizerOption::new(Some(self.options.lease.unwrap_or_default()), true)
    }
}
