//! The state of one server. The other files add methods to it, each for one concern.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use raft::eraftpb::{Entry, Message, Snapshot};
use raft::{RawNode, Ready, SnapshotStatus, StateRole};
use whitewater::disk::SaveId;
use whitewater::{Event, Member, RequestId, Start};

use crate::limits::Limits;
use crate::options::{Settings, tick_length};
use crate::promises::Announced;
use crate::store::Store;

pub struct Adapter {
    pub node: RawNode<Store>,
    pub announced: Announced,
    pub limits: Limits,
    pub settings: Settings,
    pub now: Instant,
    pub ticks: Ticks,
    pub deadlines: Deadlines,
    /// The Ready whose save the adapter waits for, unless the option `ready` is `async`. The
    /// library must get no input meanwhile.
    pub unfinished: Option<Ready>,
    /// The time until which the application does nothing, because it gathers events, or because of
    /// the operation `delay-ready`.
    pub busy_until: Option<Instant>,
    /// The events that have arrived while `unfinished` is being saved, or the application is busy.
    pub mailbox: VecDeque<Event>,
    /// The entries for the next `MsgPropose`, each with the client's request if it has one.
    pub proposals: Vec<(Option<RequestId>, Entry)>,
    pub writes: VecDeque<Write>,
    pub batches: VecDeque<Batch>,
    pub applied: u64,
    pub members: Vec<Member>,
    /// The ID of the latest read, while the library hasn't answered it.
    pub open_read: Option<RequestId>,
    pub group_commit_end: Option<Instant>,
    /// The follower that gets no entries, and the time at which it gets them again.
    pub paused: Option<(u64, Instant)>,
}

impl Adapter {
    pub fn leads(&self) -> bool {
        self.node.raft.state == StateRole::Leader
    }

    pub fn leader(&self) -> Option<u64> {
        Some(self.node.raft.leader_id).filter(|&id| id != raft::INVALID_ID)
    }
}

/// The parts of a Ready that wait for its save, and for those of all earlier ones.
pub struct Write {
    pub save: SaveId,
    pub number: u64,
    pub snapshot: Option<Snapshot>,
    pub messages: Vec<Message>,
}

/// Committed entries that wait for the state machine.
pub struct Batch {
    pub entries: Vec<Entry>,
    pub due: Instant,
}

/// The times until which the transport waits for other servers.
#[derive(Default)]
pub struct Deadlines {
    /// By server, the time by which it must send any message, after it was sent a heartbeat.
    pub answers: BTreeMap<u64, Instant>,
    /// By server, the time by which it must confirm a snapshot. It does so with an empty message.
    pub receipts: BTreeMap<u64, Instant>,
    /// The reports of the option `send-reports late`, each with its time and its server.
    pub late_reports: VecDeque<(Instant, u64, SendReport)>,
}

/// The way in which a send has ended.
pub enum SendReport {
    Unreachable,
    Snapshot(SnapshotStatus),
}

/// The schedule of the library's ticks.
pub struct Ticks {
    pub length: Duration,
    pub next: Instant,
    /// The first tick at which a timeout can expire.
    pub alarm: Instant,
}

impl Ticks {
    pub fn new(start: &Start) -> Self {
        let next = Instant::now() + tick_length(start);
        Self { length: tick_length(start), next, alarm: next }
    }
}
