//! The switches of the library, and the choices that it leaves to its user.

use std::time::Duration;

use raft::eraftpb::ConfChangeTransition;
use raft::{Config, NO_LIMIT};
use whitewater::{Start, Switch};

use crate::version;

/// The adapter's options. `ReadOnlyOption::LeaseBased` is missing, because the library calls it
/// unsafe if a clock pauses.
pub const OPTIONS: &[Switch] = &[
    // Whether the application waits for a Ready's save, and takes a Ready after each event.
    Switch { name: "ready", values: &["sync", "sync-each", "async"] },
    // Whether a Ready is one save, or one for each of its parts.
    Switch { name: "saves", values: &["atomic", "split"] },
    // Whether `ready async` reports each durable Ready, or only the last of several, as TiKV does.
    Switch { name: "persist-reports", values: &["each", "last"] },
    // Whether `ready async` reports a durable Ready before the events that wait, or after them.
    Switch { name: "persist-order", values: &["before-events", "after-events"] },
    // Whether the application gathers further events before it passes one on.
    Switch { name: "batches", values: &["off", "on"] },
    // Whether proposals that wait together, including a change of members, share one message.
    Switch { name: "proposals", values: &["single", "batched"] },
    // Whether the store reads committed entries in the background (`on_entries_fetched`). With
    // `queued`, such a read also waits while the state machine is slow.
    #[cfg(not(feature = "raft06"))]
    Switch { name: "async-fetch", values: &["off", "on", "queued"] },
    // Whether a follower passes commands on to its leader.
    Switch { name: "forwarding", values: &["off", "on"] },
    // Whether the transport notices losses, and reports unreachable servers and failed snapshots.
    Switch { name: "loss-reports", values: &["on", "off"] },
    // Whether those reports, and that of a delivered snapshot, come an election timeout later.
    Switch { name: "send-reports", values: &["prompt", "late"] },
    // Whether the operation `request-snapshot` reaches the library.
    Switch { name: "snapshot-requests", values: &["off", "on"] },
    // `ConfChangeV2` with one of its three transitions, or `ConfChange` where that is possible.
    Switch { name: "changes", values: &["auto", "joint-implicit", "joint-explicit", "v1"] },
    // Whether the application also ends a joint configuration that the library is to end by itself.
    Switch { name: "auto-leave", values: &["helped", "trusted"] },
    // Whether the application calls `become_follower` on a leader that has lost its vote.
    Switch { name: "step-down", values: &["on", "off"] },
    // With mixed, n1 has the priority 0, n2 has 1, n3 has -1, n4 has 0 again, and so on.
    Switch { name: "priorities", values: &["equal", "mixed"] },
    // This option and the following ones are fields of the library's `Config`.
    Switch { name: "batch-append", values: &["off", "on"] },
    Switch { name: "skip-bcast-commit", values: &["off", "on"] },
    Switch { name: "message-bytes", values: &["1048576", "0", "200"] },
    Switch { name: "uncommitted-bytes", values: &["unlimited", "64", "512", "0"] },
    Switch { name: "applying-bytes", values: &["unlimited", "0", "100"] },
];

/// The way in which the application handles a Ready.
#[derive(Clone, Copy, PartialEq)]
pub enum Loop {
    /// The application waits for the save, and then passes on all events that arrived meanwhile.
    Sync,
    /// The application waits for the save, and takes a Ready after each single event.
    SyncEach,
    /// The application goes on during the save, with `advance_append_async` and `on_persist_ready`.
    Async,
}

/// The settings on which the adapter itself acts.
pub struct Settings {
    pub incarnation: u64,
    pub election_timeout: Duration,
    pub ready: Loop,
    /// This server's election priority, or `None` if all priorities are equal.
    pub priority: Option<i64>,
    pub reports_each_ready: bool,
    pub steps_before_persist: bool,
    pub gathers_events: bool,
    pub batches_proposals: bool,
    pub trusts_auto_leave: bool,
    pub batches_appends: bool,
    pub forwards: bool,
    pub reports_losses: bool,
    pub reports_late: bool,
    pub requests_snapshots: bool,
    pub steps_down: bool,
    pub prefers_v1: bool,
    pub transition: ConfChangeTransition,
    pub newer: version::Switches,
}

impl Settings {
    pub fn new(start: &Start) -> Self {
        Self {
            incarnation: start.incarnation,
            election_timeout: start.election_timeout_min,
            ready: match start.option("ready") {
                "sync" => Loop::Sync,
                "sync-each" => Loop::SyncEach,
                _ => Loop::Async,
            },
            priority: (start.option("priorities") == "mixed").then(|| priority(start.id)),
            reports_each_ready: start.option("persist-reports") == "each",
            steps_before_persist: start.option("ready") == "async"
                && start.option("persist-order") == "after-events",
            gathers_events: start.option("batches") == "on",
            batches_proposals: start.option("proposals") == "batched",
            trusts_auto_leave: start.option("auto-leave") == "trusted",
            batches_appends: start.option("batch-append") == "on",
            forwards: start.option("forwarding") == "on",
            reports_losses: start.option("loss-reports") == "on",
            reports_late: start.option("send-reports") == "late",
            requests_snapshots: start.option("snapshot-requests") == "on",
            steps_down: start.option("step-down") == "on",
            prefers_v1: start.option("changes") == "v1",
            transition: match start.option("changes") {
                "joint-implicit" => ConfChangeTransition::Implicit,
                "joint-explicit" => ConfChangeTransition::Explicit,
                _ => ConfChangeTransition::Auto,
            },
            newer: version::Switches::new(start),
        }
    }
}

/// Maps a number to an election priority: -1, 0, or 1.
pub fn priority(number: u64) -> i64 {
    (number % 3) as i64 - 1
}

const TICKS_PER_HEARTBEAT: usize = 5;

/// Returns the time between two ticks of the library.
pub fn tick_length(start: &Start) -> Duration {
    start.heartbeat_interval / TICKS_PER_HEARTBEAT as u32
}

pub fn config(start: &Start, applied: u64) -> Config {
    let limit = |option| start.option(option).parse().unwrap_or(NO_LIMIT);
    let ticks = |span: Duration| span.as_nanos().div_ceil(tick_length(start).as_nanos()) as usize;
    let election_tick = ticks(start.election_timeout_min).max(TICKS_PER_HEARTBEAT + 1);
    Config {
        applied,
        election_tick,
        max_election_tick: ticks(start.election_timeout_max).max(election_tick + 1),
        heartbeat_tick: TICKS_PER_HEARTBEAT,
        pre_vote: start.pre_vote,
        check_quorum: start.check_quorum,
        batch_append: start.option("batch-append") == "on",
        skip_bcast_commit: start.option("skip-bcast-commit") == "on",
        max_inflight_msgs: start.inflight as usize,
        // The library refuses a larger limit for a message than for all uncommitted entries.
        max_size_per_msg: limit("message-bytes").min(limit("uncommitted-bytes")),
        max_uncommitted_size: limit("uncommitted-bytes"),
        max_committed_size_per_ready: limit("applying-bytes"),
        ..version::config(start)
    }
}
