//! The options of the adapter, and the configuration of openraft that follows from them.

use std::time::Duration;

use openraft::{Config, SnapshotPolicy, StepDownPolicy};
use whitewater::{Start, Switch};

/// The adapter's options. The first value of each is the library's default, or else a usual choice
/// of applications. `allow_log_reversion` is missing, because the library warns of it.
pub const SWITCHES: &[Switch] = &[
    // Whether a term of openraft can have several leaders in turn, or only one, as in the paper.
    Switch { name: "leader-ids", values: &["advanced", "standard"] },
    // Each voter calls `initialize`, or each member finds the first entry in its store.
    Switch { name: "bootstrap", values: &["initialize", "stored"] },
    // A write to the log returns at once, or when it is durable.
    Switch { name: "flush", values: &["late", "awaited"] },
    // The store writes the commit index with its next entries, or by itself, or never.
    Switch { name: "save-commit", values: &["lazily", "at-once", "off"] },
    // Other tasks can run while the store reads entries.
    Switch { name: "log-reads", values: &["instant", "slow"] },
    // The transport implements `stream_append`, and doesn't wait for each reply.
    Switch { name: "pipeline", values: &["off", "on"] },
    // The transport carries the hints of rejections.
    Switch { name: "hints", values: &["on", "off"] },
    // The transport gives up after the shortest election timeout, or ten of them, or when the
    // library suggests. `Client::timeout` has the exceptions.
    Switch { name: "timeout", values: &["election", "long", "soft-ttl"] },
    // The error that the transport returns from the second timeout in a row on. With `Unreachable`,
    // the library backs off at once. If each lost message caused that, a lossy link would carry too
    // few entries.
    Switch { name: "error", values: &["network", "unreachable"] },
    // A follower serves a read after it has asked the leader, or refuses it.
    Switch { name: "follower-reads", values: &["on", "off"] },
    // This option and the following ones set fields of openraft's `Config`, in `config()`.
    Switch { name: "relaxed-reads", values: &["off", "on"] },
    Switch { name: "local-leases", values: &["off", "on"] },
    Switch { name: "leader-restore", values: &["on", "off"] },
    Switch { name: "quorum-probe", values: &["off", "on"] },
    Switch { name: "step-down", values: &["later", "at-once"] },
    Switch { name: "heartbeats", values: &["always", "when-idle"] },
    Switch { name: "early-broadcast", values: &["off", "on"] },
    Switch { name: "linger-ms", values: &["0", "1"] },
    Switch { name: "channels", values: &["large", "tiny"] },
    Switch { name: "apply-buffer", values: &["bounded", "unbounded"] },
    Switch { name: "own-snapshots", values: &["5000", "20"] },
    Switch { name: "purge-batch", values: &["1", "8"] },
];

/// The choices that openraft leaves to its application.
#[derive(Clone, Copy)]
pub struct Options {
    pub flushes_late: bool,
    pub saves_commit: bool,
    pub defers_commit: bool,
    pub reads_slowly: bool,
    /// The most requests in flight, if there is a pipeline.
    pub pipeline: Option<usize>,
    pub sends_hints: bool,
    pub timeout: Duration,
    pub tries_soft_ttl: bool,
    pub waits_long: bool,
    pub reports_unreachable: bool,
    pub followers_read: bool,
    pub relaxes_reads: bool,
    /// The length of a leader's lease for reads, or `None` if each read asks a quorum.
    pub lease: Option<Duration>,
}

impl Options {
    pub fn new(start: &Start) -> Self {
        let is = |name, value| start.option(name) == value;
        // Followers refuse votes for the longest election timeout. The library's `LeaseRead` uses
        // all of that, so an application whose clocks drift must subtract a margin.
        let promise = start.election_timeout_max;
        let margin = promise * 2 * start.drift_bound_ppm / 1_000_000;
        Self {
            flushes_late: is("flush", "late"),
            saves_commit: is("save-commit", "at-once"),
            defers_commit: is("save-commit", "lazily"),
            reads_slowly: is("log-reads", "slow"),
            pipeline: is("pipeline", "on").then_some(start.inflight as usize),
            sends_hints: is("hints", "on"),
            tries_soft_ttl: is("timeout", "soft-ttl"),
            timeout: start.election_timeout_min,
            waits_long: is("timeout", "long"),
            reports_unreachable: is("error", "unreachable"),
            followers_read: is("follower-reads", "on"),
            relaxes_reads: is("relaxed-reads", "on"),
            lease: start.lease_reads.then_some(promise.saturating_sub(margin)),
        }
    }
}

pub fn config(start: &Start) -> Config {
    let is = |name, value| start.option(name) == value;
    let number = |name| start.option(name).parse().expect("its values are numbers");
    let heartbeat = start.heartbeat_interval.as_millis() as u64;
    let shortest = start.election_timeout_min.as_millis() as u64;
    let longest = (start.election_timeout_max.as_millis() as u64).max(shortest + 1);
    // The library's other durations are scaled by the same factor as its election timeout.
    let usual = Config::default();
    let scaled = |ms: u64| (ms * shortest).div_ceil(usual.election_timeout_min);
    let channel_size = is("channels", "tiny").then_some(1);
    let step_down = if is("step-down", "later") { scaled(150) } else { 0 };
    Config {
        heartbeat_interval: heartbeat,
        election_timeout_min: shortest,
        election_timeout_max: longest,
        install_snapshot_timeout: scaled(usual.install_snapshot_timeout),
        backoff: Some(format!("{}ms ...{}ms", scaled(200), scaled(1000))),
        enable_pre_vote: Some(start.pre_vote),
        max_payload_entries: start.batch,
        max_in_snapshot_log_to_keep: start.keep,
        enable_relaxed_read: Some(is("relaxed-reads", "on")),
        enable_local_lease_read: Some(is("local-leases", "on")),
        enable_leader_restore: Some(is("leader-restore", "on")),
        quorum_loss_probe_interval: is("quorum-probe", "on").then_some(2 * longest),
        removed_leader_step_down: StepDownPolicy::After(step_down),
        heartbeat_min_interval: is("heartbeats", "when-idle").then_some(heartbeat - 1),
        broadcast_submitted_on_append: Some(is("early-broadcast", "on")),
        api_batch_linger_ms: Some(number("linger-ms")),
        api_channel_size: channel_size,
        notification_channel_size: channel_size,
        state_machine_channel_size: channel_size,
        enable_unbounded_state_machine_buffer: Some(is("apply-buffer", "unbounded")),
        snapshot_policy: SnapshotPolicy::LogsSinceLast(number("own-snapshots")),
        purge_batch_size: number("purge-batch"),
        ..usual
    }
}
