//! The description of the library under test.

use std::time::Duration;

use crate::abi::Quorum;
use crate::disk::Entry;
use crate::status::Member;

/// The library under test. The header `whitewater.h` explains each part.
///
/// ```
/// use whitewater::{Needs, Raft, Supports, Switch};
///
/// let raft = Raft {
///     supports: Supports::READS | Supports::NEVER_PRE_VOTE,
///     needs: Needs::ORDERED_LINKS,
///     options: vec![Switch { name: "storage", values: &["sync", "async"] }],
///     ..Raft::new("mine", "1.0")
/// };
/// assert!(raft.supports.contains(Supports::READS));
/// ```
#[derive(Clone, Debug, Default)]
pub struct Raft {
    /// The name in reports.
    pub name: String,
    /// The version in reports.
    pub version: String,
    /// The library's features and behaviors. Each feature allows more scenarios.
    pub supports: Supports,
    /// The library's assumptions about its environment, which Whitewater won't break.
    pub needs: Needs,
    /// Those limits in [`Start`](crate::Start), such as `batch`, that the library respects.
    pub obeys: Obeys,
    /// The library's options. A scenario can set them, and a search with `--swarm` draws them at
    /// random.
    pub options: Vec<Switch>,
    /// Those of its quorums that aren't simple majorities.
    pub quorums: Vec<Quorum>,
    /// The shortest election timeout that it accepts.
    pub min_election_timeout: Duration,
    /// The shortest heartbeat interval that it accepts.
    pub min_heartbeat_interval: Duration,
    /// The number of heartbeats that must fit into the shortest election timeout.
    pub min_heartbeats_per_election: u32,
    /// The library's shortest election timeout, if that can't be configured. The server's clock
    /// then runs faster or slower, so that this timeout lasts as long as the scenario's.
    pub fixed_election_timeout: Option<Duration>,
    /// Returns entry 1 of term 1, if every disk must hold one before the first start.
    pub first_entry: Option<fn(&[Member]) -> Entry>,
    /// With [`Supports::OWN_STATE`], the requests that the library handles. An empty set means all.
    pub requests: Requests,
    /// The names for [`Event::Operation`](crate::Event::Operation), such as `compact`.
    pub operations: Vec<&'static str>,
    /// Lets statics keep their values from one run to the next.
    ///
    /// By default they begin afresh, because `select!` of `futures` and tokio's channels take their
    /// seeds from a static counter. But statics have no destructors, so each run leaks what its
    /// lazy ones have allocated. Set this if that is much, and no static affects a run.
    pub keeps_statics: bool,
}

impl Raft {
    /// Describes a Raft that has only elections and replication.
    pub fn new(name: impl Into<String>, version: impl Into<String>) -> Self {
        Self { name: name.into(), version: version.into(), ..Self::default() }
    }
}

/// An option of the library or its adapter. [`Start::option`](crate::Start::option) has its value.
#[derive(Clone, Copy, Debug)]
pub struct Switch {
    /// The name, which consists of letters, digits, `-`, `_`, and `.`, like the values.
    pub name: &'static str,
    /// The values, of which the first is the default.
    pub values: &'static [&'static str],
}

/// Returns the number that stands for a term with [`Supports::PAIRED_TERMS`], also in entries.
pub const fn paired_term(round: u64, candidate: u64) -> u64 {
    round * 64 + candidate
}

macro_rules! flags {
    ($(#[$doc:meta])* $set:ident { $($(#[$about:meta])* $flag:ident = $value:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct $set(pub(crate) u64);

        impl $set {
            $($(#[$about])* pub const $flag: Self = Self($value);)*

            /// Returns true if this set has all flags of the other one.
            pub const fn contains(self, other: Self) -> bool {
                self.0 & other.0 == other.0
            }
        }

        impl std::ops::BitOr for $set {
            type Output = Self;

            fn bitor(self, other: Self) -> Self {
                Self(self.0 | other.0)
            }
        }
    };
}

flags! {
    /// A set of features and traits. Combine them with `|`.
    Supports {
        /// It handles [`Event::Read`](crate::Event::Read). Otherwise, reads go through the log.
        READS = 1,
        /// It follows [`Start::pre_vote`](crate::Start::pre_vote).
        PRE_VOTE = 2,
        /// It follows [`Start::check_quorum`](crate::Start::check_quorum).
        CHECK_QUORUM = 4,
        /// It handles [`Event::ChangeMembers`](crate::Event::ChangeMembers).
        MEMBERSHIP = 8,
        /// It has members without a vote.
        LEARNERS = 16,
        /// It handles [`Event::SnapshotTaken`](crate::Event::SnapshotTaken), and sends snapshots.
        SNAPSHOTS = 32,
        /// It handles [`Event::TransferLeadership`](crate::Event::TransferLeadership).
        TRANSFER = 64,
        /// It can change several members at once.
        JOINT_CONSENSUS = 128,
        /// It follows [`Start::lease_reads`](crate::Start::lease_reads).
        LEASES = 256,
        /// A configuration takes effect when it is applied.
        APPLIES_MEMBERS = 512,
        /// Pre-vote can't be switched off.
        ALWAYS_PRE_VOTE = 1024,
        /// It has no pre-vote.
        NEVER_PRE_VOTE = 2048,
        /// Check-quorum can't be switched off.
        ALWAYS_CHECK_QUORUM = 4096,
        /// It has no check-quorum.
        NEVER_CHECK_QUORUM = 8192,
        /// A scenario can make the library's tasks yield and stall. [`Async`](crate::Async) sets
        /// this.
        THREADS = 16384,
        /// Followers and learners serve reads, too.
        FOLLOWER_READS = 32768,
        /// It lets committed entries wait for [`apply_delay`](crate::apply_delay) before applying
        /// them.
        LATE_APPLYING = 65536,
        /// It wants [`Event::ChangeStep`](crate::Event::ChangeStep) in place of `ChangeMembers`.
        PLANNED_CHANGES = 131072,
        /// A restarted leader may go on leading its term.
        RESUMES_TERM = 262144,
        /// A term is a pair of a round and a candidate, which [`paired_term`] encodes as one
        /// number.
        PAIRED_TERMS = 524288,
        /// Some voters never win an election while others run.
        PRIORITIES = 1048576,
        /// A server becomes a candidate only if it is a voter in its own log.
        LEARNERS_NEVER_STAND = 2097152,
        /// It handles [`Event::ShutDown`](crate::Event::ShutDown).
        SHUTDOWN = 8388608,
        /// It has its own state machine, and handles [`Event::Request`](crate::Event::Request).
        OWN_STATE = 16777216,
        /// Its servers first have to join each other, and then call [`formed`](crate::formed).
        FORMS_CLUSTER = 134217728,
        /// Its transport repeats lost messages, with [`retransmit`](crate::retransmit).
        RETRANSMITS = 268435456,
        /// A leader also limits the bytes in flight to a follower.
        LIMITS_BYTES = 536870912,
        /// A server retries within 25 election timeouts, so stalls are found sooner.
        RETRIES_SOON = 1073741824,
    }
}

flags! {
    /// A set of assumptions. Combine them with `|`.
    Needs {
        /// Messages arrive in order and at most once, as with TCP. They can still be lost.
        ORDERED_LINKS = 1,
        /// Every save blocks the server.
        BLOCKING_WRITES = 2,
        /// A server that was removed is never added again.
        NEW_IDS = 4,
        /// A voter never becomes a learner.
        NO_DEMOTION = 8,
        /// No configuration has only one voter.
        TWO_VOTERS = 16,
        /// Whitewater does the saves of a step before its other actions, whatever the order of the
        /// calls. This hides bugs such as a vote that is sent before it is saved.
        SAVES_FIRST = 32,
        /// A leader that is no longer a voter doesn't step down, so it must be told to transfer its
        /// leadership.
        RETIREMENT = 64,
        /// No configuration has only one or two voters.
        THREE_VOTERS = 256,
        /// Each event has a later time than the one before, and no clock freezes.
        DISTINCT_TIMES = 512,
        /// All saves become durable in order, because the library has one write-ahead log.
        ONE_LOG = 1024,
    }
}

flags! {
    /// A set of limits in [`Start`](crate::Start). Combine them with `|`.
    Obeys {
        /// It limits the entries in one message to [`Start::batch`](crate::Start::batch).
        BATCH = 1,
        /// It limits unanswered appends per follower to
        /// [`Start::inflight`](crate::Start::inflight).
        INFLIGHT = 2,
        /// It limits the snapshot bytes in one message to [`Start::chunk`](crate::Start::chunk).
        CHUNK = 4,
        /// It keeps [`Start::keep`](crate::Start::keep) entries although a snapshot covers them.
        KEEP = 8,
    }
}

flags! {
    /// A set of kinds of [`Request`](crate::Request). Combine them with `|`.
    Requests {
        /// [`Request::Get`](crate::Request::Get), which a set must have unless it is empty.
        GET = 1,
        /// [`Request::Put`](crate::Request::Put), which a set must have unless it is empty.
        PUT = 2,
        /// The server handles [`Request::Delete`](crate::Request::Delete).
        DELETE = 4,
        /// The server handles [`Request::Append`](crate::Request::Append).
        APPEND = 8,
        /// The server handles [`Request::Cas`](crate::Request::Cas), compare-and-swap.
        CAS = 16,
    }
}
