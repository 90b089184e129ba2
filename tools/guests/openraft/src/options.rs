//! The options of the adapter, and the configuration of openraft that follows from them.

use std::rc::Rc;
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
    // The store lets other tasks run while it reads entries, or takes time, or returns only some.
    Switch { name: "log-reads", values: &["instant", "slow", "late", "short"] },
    // The state machine survives a crash through its snapshots, or persists each batch.
    Switch { name: "machine", values: &["transient", "persistent"] },
    // The state machine takes time to build and install a snapshot, or declines half of the builds.
    Switch { name: "snapshots", values: &["prompt", "slow", "declined"] },
    // Commands go to `client_write`, or to `client_write_many`, perhaps with a condition.
    Switch { name: "writes", values: &["single", "batched", "conditional"] },
    // With `mixed`, each read or membership change draws one of the calls that can do it.
    Switch { name: "calls", values: &["plain", "mixed"] },
    // Before a shutdown, the store and the state machine may begin to return errors.
    Switch { name: "stop", values: &["clean", "failing"] },
    // Without a pipeline, the transport may send only the first entries of an append.
    Switch { name: "appends", values: &["whole", "partial"] },
    // The transport implements `stream_append`, and doesn't wait for each reply.
    Switch { name: "pipeline", values: &["off", "on"] },
    // A stream of appends may take long to open, and never opens once it is outdated.
    Switch { name: "streams", values: &["prompt", "slow"] },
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
    Switch { name: "step-down", values: &["later", "at-once", "never"] },
    Switch { name: "heartbeats", values: &["always", "when-idle"] },
    Switch { name: "early-broadcast", values: &["off", "on"] },
    Switch { name: "linger-ms", values: &["0", "1"] },
    Switch { name: "channels", values: &["large", "tiny"] },
    Switch { name: "apply-buffer", values: &["bounded", "unbounded"] },
    Switch { name: "own-snapshots", values: &["5000", "20", "1", "never"] },
    Switch { name: "purge-batch", values: &["1", "8", "0"] },
    Switch { name: "merge-limit", values: &["4096", "2", "0"] },
];

/// The choices that openraft leaves to its application.
#[derive(Clone)]
pub struct Options {
    pub start: Rc<Start>,
    /// The longest election timeout.
    pub patience: Duration,
    /// The length of a leader's lease for reads, or `None` if each read asks a quorum.
    pub lease: Option<Duration>,
}

impl Options {
    pub fn new(start: &Start) -> Self {
        // Followers refuse votes for the longest election timeout. The library's `LeaseRead` uses
        // all of that, so an application whose clocks drift must subtract a margin.
        let patience = start.election_timeout_max;
        let margin = patience * 2 * start.drift_bound_ppm / 1_000_000;
        let lease = start.lease_reads.then_some(patience.saturating_sub(margin));
        Self { start: start.clone().into(), patience, lease }
    }

    pub fn is(&self, name: &str, value: &str) -> bool {
        self.start.option(name) == value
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
    let snapshots = start.option("own-snapshots").parse();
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
        removed_leader_step_down: match start.option("step-down") {
            "later" => StepDownPolicy::After(scaled(150)),
            "at-once" => StepDownPolicy::After(0),
            _ => StepDownPolicy::Never,
        },
        heartbeat_min_interval: is("heartbeats", "when-idle").then_some(heartbeat - 1),
        broadcast_submitted_on_append: Some(is("early-broadcast", "on")),
        api_batch_linger_ms: Some(number("linger-ms")),
        api_channel_size: channel_size,
        notification_channel_size: channel_size,
        state_machine_channel_size: channel_size,
        enable_unbounded_state_machine_buffer: Some(is("apply-buffer", "unbounded")),
        snapshot_policy: snapshots.map_or(SnapshotPolicy::Never, SnapshotPolicy::LogsSinceLast),
        max_append_entries: Some(number("merge-limit")),
        api_batch_capacity: Some(number("merge-limit")),
        purge_batch_size: number("purge-batch"),
        ..usual
    }
}
