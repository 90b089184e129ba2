//! The settings with which a server starts.

use std::ffi::CStr;
use std::time::Duration;

use crate::clock::Clock;
use crate::description::Switch;
use crate::status::Member;
use crate::{abi, node};

/// The settings of one start of a server. What has survived a crash is on the
/// [`disk`](crate::disk).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Start {
    /// The ID of this server.
    pub id: u64,
    /// 1 for the first start, then one more after each crash.
    pub incarnation: u64,
    /// A seed for a library that takes one. Each start gets another.
    pub seed: u64,
    /// The initial configuration. It lacks a server that joins later.
    pub members: Vec<Member>,
    /// The shortest election timeout.
    pub election_timeout_min: Duration,
    /// The longest election timeout. A library that derives it from the shortest may ignore it.
    pub election_timeout_max: Duration,
    /// The time between two heartbeats.
    pub heartbeat_interval: Duration,
    /// Whether the scenario wants pre-vote.
    pub pre_vote: bool,
    /// Whether the scenario wants check-quorum.
    pub check_quorum: bool,
    /// Whether the scenario wants reads that rely on a lease.
    pub lease_reads: bool,
    /// How much the rates of two clocks may differ, in parts per million.
    pub drift_bound_ppm: u32,
    /// The most entries in one message.
    pub batch: u64,
    /// The most messages with entries that a leader may have in flight to one follower.
    pub inflight: u64,
    /// The most bytes of a snapshot in one message.
    pub chunk: u64,
    /// The number of entries to keep although a snapshot covers them.
    pub keep: u64,
    options: Vec<(&'static str, String)>,
}

impl Start {
    /// Returns the value of one of [`Raft::options`](crate::Raft::options).
    pub fn option(&self, name: &str) -> &str {
        match self.options.iter().find(|option| option.0 == name) {
            Some((_, value)) => value,
            None => node::misused(&format!("the option {name:?} is missing in Raft::options")),
        }
    }

    /// Returns the IDs of the initial members other than this server.
    pub fn peers(&self) -> Vec<u64> {
        self.members.iter().map(|member| member.id).filter(|&id| id != self.id).collect()
    }

    /// # Safety
    ///
    /// `from` must be the argument of the harness's current call.
    pub(crate) unsafe fn from_abi(from: &abi::Start, switches: &[Switch], clock: &Clock) -> Self {
        // SAFETY: The harness keeps its arrays and strings until the call ends.
        let (members, values) = unsafe {
            let values = abi::slice(from.options, from.option_count as usize).iter();
            let values = values.map(|&value| CStr::from_ptr(value).to_string_lossy().into_owned());
            (abi::slice(from.members, from.member_count as usize), values)
        };
        let duration = |ms: u32| clock.duration(u64::from(ms) * 1000);
        Self {
            id: from.id.into(),
            incarnation: from.incarnation,
            seed: from.seed,
            members: members.iter().map(Member::from_abi).collect(),
            election_timeout_min: duration(from.election_timeout_min_ms),
            election_timeout_max: duration(from.election_timeout_max_ms),
            heartbeat_interval: duration(from.heartbeat_interval_ms),
            pre_vote: from.pre_vote != 0,
            check_quorum: from.check_quorum != 0,
            lease_reads: from.lease_reads != 0,
            drift_bound_ppm: from.drift_bound_ppm,
            batch: from.batch,
            inflight: from.inflight,
            chunk: from.chunk,
            keep: from.keep,
            options: switches.iter().map(|switch| switch.name).zip(values).collect(),
        }
    }
}
