//! Checks that openraft's metrics and watchers tell the truth, and that it does its own work.

use std::rc::Rc;

use openraft::async_runtime::WatchReceiver;
use openraft::{ServerState, SnapshotPolicy};
use whitewater::task;

use crate::facts::require;
use crate::status::Observer;
use crate::types::{Metrics, index_of};

impl Observer {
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
