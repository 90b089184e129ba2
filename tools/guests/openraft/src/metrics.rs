//! Checks that openraft's metrics and watchers tell the truth, and that it does its own work.

use std::rc::Rc;

use openraft::async_runtime::WatchReceiver;
use openraft::{ServerState, SnapshotPolicy};
use whitewater::{disk, task};

use crate::promises::require;
use crate::status::Observer;
use crate::types::{Metrics, index_of};

impl Observer {
    /// Checks what must hold for each report. `docs::data::log_pointers` has the order.
    pub fn check(&self, metrics: &Metrics) {
        let &Metrics { purged, snapshot, last_applied, local_committed, .. } = metrics;
        let (facts, pointers) = (&self.facts, [purged, snapshot, last_applied, local_committed]);
        require(pointers.is_sorted(), "the log pointers are out of order");
        let mut pairs = facts.pointers.replace(pointers).into_iter().zip(pointers);
        require(pairs.all(|(old, new)| old <= new), "a log pointer moves back");
        let is_done = last_applied <= facts.applied.get()
            && snapshot <= facts.snapshot.get()
            && index_of(purged) < disk::first_index()
            && metrics.vote.leader_id.round <= self.vote.get().leader_id.round;
        require(is_done, "the metrics are ahead of the store");
        let members = *metrics.membership_config.log_id();
        let is_current = members == *metrics.committed_membership_config.log_id();
        require(is_current || members > local_committed, "the committed membership is outdated");
        let leads = metrics.state == ServerState::Leader;
        let is_fit = metrics.replication.is_some() == leads || metrics.running_state.is_err();
        require(is_fit, "the replication metrics don't fit the role");
        for (id, time) in metrics.heartbeat.iter().flatten().filter(|(id, _)| **id != metrics.id) {
            let is_real = time.as_deref() <= facts.answered.borrow().get(id);
            require(is_real, "a heartbeat time is later than any answered request");
        }
    }

    /// Keeps checking what the library may do late, but must do.
    pub async fn audit(self: Rc<Self>) {
        let (raft, facts) = (self.raft(), &self.facts);
        let notify = |is_start: bool| {
            let observer = self.clone();
            move |id| {
                let previous = observer.facts.leadership.replace(is_start.then_some(id));
                require(previous == (!is_start).then_some(id), "start and stop don't alternate");
                async {}
            }
        };
        let _watch = raft.on_leader_change(notify(true), notify(false));
        loop {
            task::sleep(self.options.patience).await;
            self.compare_views();
            let (applied, snapshot) = (facts.applied.get(), facts.snapshot.get());
            let committed = self.metrics().local_committed;
            let is_fresh = |now: &Metrics| now.last_applied >= applied && now.snapshot >= snapshot;
            self.eventually("the metrics lag behind", || is_fresh(&self.metrics())).await;
            let leadership = || raft.as_leader().ok().map(|leader| *leader.leader_id());
            let is_told = || facts.leadership.get() == leadership();
            self.eventually("on_leader_change misses a change", is_told).await;
            if let SnapshotPolicy::LogsSinceLast(entries) = raft.config().snapshot_policy {
                let base = || facts.snapshot_asked_at.get().max(index_of(facts.snapshot.get()));
                let is_asked = || base() + entries > index_of(committed);
                self.eventually("the snapshot policy is ignored", is_asked).await;
            }
            let is_member = || self.metrics().membership_config.get_node(raft.node_id()).is_some();
            self.eventually("a removed leader stays", || is_member() || !raft.is_leader()).await;
        }
    }

    /// Checks the other channels, which the library updates together with the metrics.
    pub fn compare_views(&self) {
        let (raft, all) = (self.raft(), self.metrics());
        let server = raft.server_metrics().borrow_watched().clone();
        let agree = (server.state, server.vote) == (all.state, all.vote)
            && (raft.as_leader().is_err() || all.state == ServerState::Leader)
            && raft.watch_commit_progress().get() == all.local_committed
            && raft.watch_apply_progress().get() == all.last_applied
            && raft.watch_snapshot_progress().get() == all.snapshot;
        require(agree, "a watcher differs from the metrics");
    }
}
