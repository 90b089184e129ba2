//! Records what the application has seen, and compares the library's metrics with that.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Instant;

use openraft::ServerState;
use whitewater::disk::{self, SaveId};

use crate::leader_id::LeaderId;
use crate::types::{LogId, Metrics, Vote, index_of};

/// Ends the run with a finding unless `is_kept`. The reason becomes the finding's ID.
pub fn require(is_kept: bool, reason: &str) {
    if !is_kept {
        whitewater::fail(format_args!("broken promise: {reason}"));
    }
}

/// The events that the store, the state machine, and the transport have seen in this start of the
/// server. The library's claims must agree with them.
#[derive(Default)]
pub struct Facts {
    pub applied: Cell<Option<LogId>>,
    /// The end of the latest snapshot that was built or installed.
    pub snapshot: Cell<Option<LogId>>,
    /// The greatest index that the log had when the library asked for a snapshot.
    pub snapshot_asked_at: Cell<u64>,
    pub last_append: Cell<SaveId>,
    /// By server, the time of the latest request that it has answered.
    pub answered: RefCell<BTreeMap<u64, Instant>>,
    /// The leadership that `on_leader_change` has started, and not yet stopped.
    pub leadership: Cell<Option<LeaderId>>,
    /// The commit index, the applied index, the snapshot, and the purge in the previous metrics.
    pub pointers: Cell<[Option<LogId>; 4]>,
    /// True if the application has given the library a reason to stop.
    pub may_stop: Cell<bool>,
    pub has_returned_error: Cell<bool>,
    pub calls: Activity,
    pub machine_calls: Activity,
    pub builds: Activity,
}

impl Facts {
    /// Checks what must hold for each report. `docs::data::log_pointers` has the order.
    pub fn check(&self, metrics: &Metrics, saved_vote: Vote) {
        let &Metrics { purged, snapshot, last_applied, local_committed, .. } = metrics;
        let pointers = [purged, snapshot, last_applied, local_committed];
        require(pointers.is_sorted(), "the log pointers are out of order");
        let mut pairs = self.pointers.replace(pointers).into_iter().zip(pointers);
        require(pairs.all(|(old, new)| old <= new), "a log pointer moves back");
        let is_done = last_applied <= self.applied.get()
            && snapshot <= self.snapshot.get()
            && index_of(purged) < disk::first_index()
            && metrics.vote.leader_id.round <= saved_vote.leader_id.round;
        require(is_done, "the metrics are ahead of the store");
        let members = *metrics.membership_config.log_id();
        let is_current = members == *metrics.committed_membership_config.log_id();
        require(is_current || members > local_committed, "the committed membership is outdated");
        let leads = metrics.state == ServerState::Leader;
        let is_fit = metrics.replication.is_some() == leads || metrics.running_state.is_err();
        require(is_fit, "the replication metrics don't fit the role");
        for (id, time) in metrics.heartbeat.iter().flatten().filter(|(id, _)| **id != metrics.id) {
            let is_real = time.as_deref() <= self.answered.borrow().get(id);
            require(is_real, "a heartbeat time is later than any answered request");
        }
    }
}

/// A kind of work, which is in progress for as long as a clone of this value exists.
#[derive(Clone, Default)]
pub struct Activity(Rc<()>);

impl Activity {
    pub fn is_idle(&self) -> bool {
        Rc::strong_count(&self.0) == 1
    }
}
