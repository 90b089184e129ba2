//! Handles the reads of clients.

use std::time::{Duration, Instant};

use openraft::LinearizerOption;
use openraft::errors::{LinearizableReadError, RaftError};
use openraft::raft::linearizable_read::Linearizer;
use whitewater::{RequestId, task};

use crate::encoding::decode;
use crate::facts::require;
use crate::messages::Request;
use crate::server::Server;
use crate::types::{LogId, Types, index_of};

/// A leader's answer to a follower's read: the first entry of its term, and its last committed
/// entry.
type Barrier = (LogId, Option<LogId>);

impl Server {
    /// Serves a read as soon as the library allows it, and never waits for a later index.
    pub async fn read(&self, id: RequestId) {
        let Some(barrier) = self.await_barrier().await else {
            return whitewater::refuse(id, self.other_leader().await);
        };
        // With the option `relaxed-reads`, a read waits only for the leader's first entry, and then
        // sees all that is applied.
        let applied = index_of(self.observer.facts.applied.get());
        let is_relaxed = self.options.is("relaxed-reads", "on");
        whitewater::serve_read(id, if is_relaxed { applied } else { applied.min(barrier) });
    }

    /// Returns the index that the read must see, once the library says that it is applied.
    async fn await_barrier(&self) -> Option<u64> {
        let leader = self.other_leader().await.filter(|_| self.options.is("follower-reads", "on"));
        let linearizer = match leader {
            Some(leader) => self.ask_leader(leader).await?,
            None => self.observer.answer("a read gets no result", self.authorize()).await?,
        };
        let barrier = *linearizer.read_log_id().log_id();
        let is_due = || self.observer.facts.applied.get() >= Some(barrier);
        let ready = linearizer.await_ready(&self.raft);
        self.observer.answer_if("a read is never ready", is_due, ready).await.ok()?;
        Some(index_of(barrier))
    }

    /// With `calls mixed`, first tries a policy that may give up early, or send no heartbeat.
    async fn authorize(&self) -> Option<Linearizer<Types>> {
        if self.options.is("calls", "mixed") {
            let (random, began) = (whitewater::random(), Instant::now());
            let wait = self.options.start.heartbeat_interval * (random % 4) as u32 / 2;
            let policy = LinearizerOption::new(self.ack_age(), random & 4 == 0);
            match self.raft.get_local_read_linearizer(policy.with_wait_timeout(wait)).await {
                Err(RaftError::APIError(LinearizableReadError::QuorumNotEnough(_))) => {
                    require(began.elapsed() >= wait, "a read gives up before its timeout");
                }
                result => return result.ok(),
            }
        }
        self.raft.get_local_read_linearizer(self.read_policy()).await.ok()
    }

    async fn other_leader(&self) -> Option<u64> {
        self.raft.current_leader().await.filter(|id| id != self.raft.node_id())
    }

    async fn ask_leader(&self, leader: u64) -> Option<Linearizer<Types>> {
        let call = whitewater::call(leader, Request::Read.message(leader));
        let reply = task::timeout(self.options.patience, call).await;
        let (first, committed) = decode::<Option<Barrier>>(&reply.ok()?)?;
        Some(Linearizer::new(leader, first, committed, None))
    }

    pub async fn barrier_for_follower(&self) -> Option<Barrier> {
        let linearizer = self.raft.get_read_linearizer(self.read_policy()).await.ok()?;
        Some((*linearizer.noop_log_id(), linearizer.committed().copied()))
    }

    fn read_policy(&self) -> LinearizerOption {
        LinearizerOption::new(self.ack_age(), true)
            .with_relaxed(self.options.is("relaxed-reads", "on"))
    }

    /// Returns the age up to which a quorum's acknowledgement authorizes a read. That is zero
    /// without a lease. If the clocks need no margin, the library's own limit applies.
    fn ack_age(&self) -> Option<Duration> {
        match self.options.lease.unwrap_or_default() {
            age if age < self.options.patience => Some(age),
            age => whitewater::random().is_multiple_of(2).then_some(age * 2),
        }
    }
}
