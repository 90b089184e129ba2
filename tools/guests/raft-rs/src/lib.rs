//! Connects raft-rs, the crate `raft`, to Whitewater.
//!
//! The library leaves the disk, the network, and the state machine to its user, and allows several
//! ways to drive them. `options.rs` lists those. This file passes the events to the library, and
//! `ready.rs` does the work that it returns.

#![forbid(unsafe_code)]

mod adapter;
mod apply;
mod configuration;
mod limits;
mod logging;
mod members;
mod operations;
mod options;
mod promises;
mod ready;
mod rejections;
mod requests;
mod status;
mod store;
mod ticks;
mod transport;
mod version;

use std::collections::VecDeque;
use std::time::Instant;

use raft::RawNode;
use whitewater::{Event, Needs, Obeys, Raft, Server, Start, Status, Supports};

use adapter::{Adapter, Deadlines, Ticks};
use options::Settings;
use store::Store;

impl Server for Adapter {
    fn describe() -> Raft {
        Raft {
            supports: Supports::READS
                | Supports::FOLLOWER_READS
                | Supports::PRE_VOTE
                | Supports::CHECK_QUORUM
                | Supports::SNAPSHOTS
                | Supports::TRANSFER
                | Supports::MEMBERSHIP
                | Supports::LEARNERS
                | Supports::JOINT_CONSENSUS
                | Supports::APPLIES_MEMBERS
                | Supports::PLANNED_CHANGES
                | Supports::LATE_APPLYING
                | Supports::PRIORITIES
                | Supports::RETRIES_SOON,
            // `on_persist_ready` says that Readies must be persisted in order.
            needs: Needs::NEW_IDS | Needs::RETIREMENT | Needs::ONE_LOG,
            obeys: Obeys::INFLIGHT | Obeys::KEEP,
            options: [options::OPTIONS, version::OPTIONS].concat(),
            operations: operations::names(),
            ..Raft::new("raft-rs", option_env!("WHITEWATER_LIBRARY_VERSION").unwrap_or("unknown"))
        }
    }

    fn start(start: &Start) -> Self {
        let store = Store::load(start);
        let config = options::config(start, store.snapshot_index);
        let node =
            RawNode::new(&config, store, &logging::logger()).expect("the settings are valid");
        let mut adapter = Self {
            members: configuration::listed(&node.store().members),
            announced: promises::Announced::new(&node),
            node,
            limits: limits::Limits::new(&config),
            settings: Settings::new(start),
            now: Instant::now(),
            ticks: Ticks::new(start),
            deadlines: Deadlines::default(),
            unfinished: None,
            busy_until: None,
            mailbox: VecDeque::new(),
            proposals: Vec::new(),
            writes: VecDeque::new(),
            batches: VecDeque::new(),
            applied: config.applied,
            open_read: None,
            group_commit_end: None,
            paused: None,
        };
        adapter.work();
        adapter.set_alarm();
        adapter
    }

    fn step(&mut self, event: Event) {
        let previous = std::mem::replace(&mut self.now, Instant::now());
        let has_saved = matches!(event, Event::Saved(_));
        // While the clock is frozen, the time for gathering would never pass.
        if self.now > previous && self.gathers_after(&event) {
            self.busy_until.get_or_insert(self.now + self.ticks.length / 4);
        }
        if !matches!(event, Event::Saved(_) | Event::Tick) {
            self.mailbox.push_back(event);
        }
        let was_busy = self.busy_until.take_if(|end| *end <= self.now).is_some();
        if self.busy_until.is_some() {
            return;
        }
        let may_have_saved = has_saved || was_busy;
        if may_have_saved && !self.settings.steps_before_persist {
            self.finish_writes();
        }
        if self.unfinished.is_some() {
            return;
        }
        self.use_priority();
        self.count_idle_ticks();
        self.empty_mailbox();
        self.tick_if_due();
        if may_have_saved && self.settings.steps_before_persist {
            self.finish_writes();
        }
        store::finish_fetches(&mut self.node, self.now);
        self.work();
        self.set_alarm();
    }

    fn status(&self) -> Status {
        status::of(self)
    }
}

impl Adapter {
    /// Returns true if the application waits a moment for further events.
    fn gathers_after(&self, event: &Event) -> bool {
        match event {
            Event::Tick => false,
            Event::Saved(_) => self.settings.steps_before_persist,
            _ => self.settings.gathers_events && self.unfinished.is_none(),
        }
    }

    fn empty_mailbox(&mut self) {
        while let Some(event) = self.mailbox.pop_front() {
            if !matches!(event, Event::Propose { .. } | Event::ChangeStep { .. }) {
                self.propose_batch();
            }
            let victory = status::of_new_leader(self);
            self.handle(event);
            // Say n1 gets its last vote for term 3, and then a message of term 4. No later status
            // shows that it has led, although its Ready has the entry and the appends of term 3.
            if let Some(status) = victory.filter(|_| !self.leads()) {
                whitewater::report(&status);
            }
        }
        self.propose_batch();
    }

    fn handle(&mut self, event: Event) {
        match event {
            Event::Message { from, data } => self.receive(from, data),
            Event::Propose { id, command } => self.propose(id, command),
            Event::Read { id } => self.read(id),
            Event::ChangeStep { changes, .. } => self.propose_changes(&changes),
            Event::TransferLeadership { to } => self.node.transfer_leader(to),
            Event::SnapshotTaken { index, state } => self.node.mut_store().compact(index, state),
            Event::Operation { name, random } => self.operate(&name, random),
            _ => unreachable!("the adapter hasn't asked for {event:?}"),
        }
    }

    /// Sets the server's election priority once its term is above 0. `Storage::initial_state` says
    /// that a group shouldn't begin in term 0, but ours does. The operation `set-priority` doesn't
    /// wait for that.
    fn use_priority(&mut self) {
        if let Some(priority) = self.settings.priority.filter(|_| self.node.raft.term > 0) {
            version::set_priority(&mut self.node, priority);
        }
    }
}

whitewater::export!(Adapter);
