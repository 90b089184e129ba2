//! The calls that an application makes now and then. The swarm draws them, and a scenario can say
//! `do request-snapshot on n2`.

use crate::adapter::Adapter;
use crate::{options, version};

/// An operation on a server. The second argument is a random number for its choices.
type Operation = fn(&mut Adapter, u64);

const OPERATIONS: &[(&str, Operation)] = &[
    ("request-snapshot", |adapter, _| adapter.request_snapshot()),
    ("request-leadership", |adapter, _| adapter.node.transfer_leader(adapter.node.raft.id)),
    ("campaign", |adapter, _| adapter.campaign()),
    ("ping", |adapter, _| adapter.node.ping()),
    ("retry-read", |adapter, _| adapter.retry_read()),
    ("set-priority", Adapter::change_priority),
    #[cfg(not(feature = "raft06"))]
    ("resize-inflight", Adapter::resize_inflight),
    ("group-commit", Adapter::begin_group_commit),
    #[cfg(not(feature = "raft06"))]
    ("pause-follower", Adapter::pause_follower),
    ("reconfigure", Adapter::reconfigure),
    ("reject-change", Adapter::propose_rejected_change),
    ("delay-ready", Adapter::delay_ready),
    ("propose-nothing", Adapter::propose_nothing),
    // The target may be this server, a learner, no member, or the invalid ID 0.
    ("transfer", |adapter, random| adapter.node.transfer_leader(random % 7)),
];

pub fn names() -> Vec<&'static str> {
    OPERATIONS.iter().map(|operation| operation.0).collect()
}

impl Adapter {
    pub fn operate(&mut self, name: &str, random: u64) {
        let (_, operation) =
            OPERATIONS.iter().find(|(known, _)| *known == name).expect("it is declared");
        operation(self, random);
    }

    /// Asks the leader for a snapshot. The library refuses if this server leads, has no leader, or
    /// waits for a snapshot already.
    fn request_snapshot(&mut self) {
        if self.settings.requests_snapshots {
            let _ = version::request_snapshot(&mut self.node);
        }
    }

    /// Starts an election if this server is a voter. The library leaves that check to its caller.
    fn campaign(&mut self) {
        if self.node.raft.promotable() {
            let _ = self.node.campaign();
        }
    }

    /// Gives the server a random election priority, unless the options say that all are equal.
    fn change_priority(&mut self, random: u64) {
        if let Some(priority) = &mut self.settings.priority {
            *priority = options::priority(random);
            version::set_priority(&mut self.node, *priority);
        }
    }

    /// Narrows or restores the windows of all followers, and frees the memory of the idle ones.
    #[cfg(not(feature = "raft06"))]
    fn resize_inflight(&mut self, random: u64) {
        let raft = &mut self.node.raft;
        let size = [1, 2, 4, usize::MAX][random as usize % 4].min(raft.max_inflight);
        for member in &self.members {
            raft.adjust_max_inflight_msgs(member.id, size);
        }
        raft.maybe_free_inflight_buffers();
    }

    /// Closes the window of a random member for an election timeout, as TiKV does if that server's
    /// disk is full.
    #[cfg(not(feature = "raft06"))]
    fn pause_follower(&mut self, random: u64) {
        let member = self.members[random as usize % self.members.len()].id;
        if self.paused.is_none() && member != self.node.raft.id {
            self.node.raft.adjust_max_inflight_msgs(member, 0);
            self.paused = Some((member, self.now + self.settings.election_timeout));
        }
    }

    pub fn resume_follower(&mut self) {
        #[cfg(not(feature = "raft06"))]
        if let Some((member, _)) = self.paused.take_if(|(_, end)| *end <= self.now) {
            let size = self.node.raft.max_inflight;
            self.node.raft.adjust_max_inflight_msgs(member, size);
        }
    }

    /// Changes the settings that have setters. It leaves `batch_append` off unless the options
    /// allow it.
    fn reconfigure(&mut self, random: u64) {
        self.node.skip_bcast_commit(random & 1 == 1);
        self.node.set_batch_append(self.settings.batches_appends && random & 2 == 2);
        self.limits.applying_bytes = [0, 100, raft::NO_LIMIT][(random >> 2) as usize % 3];
        self.node.raft.set_max_committed_size_per_ready(self.limits.applying_bytes);
    }

    /// Keeps the application busy for up to an election timeout. The library then gets all events
    /// that have arrived meanwhile, and sums them up in one Ready.
    fn delay_ready(&mut self, random: u64) {
        self.busy_until = Some(self.now + self.settings.election_timeout / (1 << (random % 6)));
    }

    /// Splits the members into two random groups, both of which must have an entry to commit it.
    fn begin_group_commit(&mut self, random: u64) {
        let groups = self.members.iter().map(|member| (member.id, 1 + (random >> member.id & 1)));
        self.node.raft.enable_group_commit(true);
        self.node.raft.assign_commit_groups(&groups.collect::<Vec<_>>());
        self.group_commit_end = Some(self.now + self.settings.election_timeout);
    }

    /// Turns group commit off once its election timeout has passed. It needs a copy in each group
    /// of servers, and a whole group may be down.
    pub fn end_group_commit(&mut self) {
        if self.group_commit_end.take_if(|end| *end <= self.now).is_some() {
            let is_consistent = self.node.raft.check_group_commit_consistent();
            whitewater::log(format_args!("group commit ends, consistent: {is_consistent:?}"));
            self.node.raft.enable_group_commit(false);
            self.node.raft.clear_commit_group();
        }
    }
}
