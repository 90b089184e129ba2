//! The library's `Storage`, on Whitewater's disk.

use std::cell::RefCell;
use std::time::{Duration, Instant};

use protobuf::{Message as _, ProtobufEnum};
#[cfg(not(feature = "raft06"))]
use raft::GetEntriesContext;
use raft::StorageError;
use raft::prelude::*;
use whitewater::Start;
use whitewater::disk::{self, EntryKind, Save};

use crate::configuration;

/// 0.6.0 can't read entries in the background.
const CAN_FETCH: bool = !cfg!(feature = "raft06");
#[cfg(feature = "raft06")]
type GetEntriesContext = ();

/// The key for the commit index. A restarted server finds its members by applying entries.
const COMMIT: &str = "commit";
/// The key for the term of the entry before the log.
const COMPACTED_TERM: &str = "compacted-term";

const FETCH_TIME: Duration = Duration::from_micros(500);

pub struct Store {
    /// The commit index for the next save.
    pub commit: u64,
    pub snapshot_index: u64,
    /// The configuration after the last applied change of members.
    pub members: ConfState,
    /// The index of the entry that `members` is from, or 0 if it is from a snapshot.
    pub members_index: u64,
    keep: u64,
    splits_saves: bool,
    fetches_later: bool,
    queues_fetches: bool,
    /// The reads of log entries that run in the background, each with the time at which it ends.
    fetches: RefCell<Vec<(Instant, GetEntriesContext)>>,
}

impl Store {
    pub fn load(start: &Start) -> Self {
        let snapshot = disk::snapshot();
        Self {
            commit: number(COMMIT),
            snapshot_index: snapshot.as_ref().map_or(0, |snapshot| snapshot.index),
            members: snapshot
                .as_ref()
                .map_or_else(|| configuration::initial(&start.members), members_in),
            members_index: 0,
            keep: start.keep,
            splits_saves: start.option("saves") == "split",
            fetches_later: CAN_FETCH && start.option("async-fetch") != "off",
            queues_fetches: CAN_FETCH && start.option("async-fetch") == "queued",
            fetches: RefCell::default(),
        }
    }

    /// Returns the saves for a Ready. A new commit index alone waits for the next save.
    ///
    /// With `saves split`, they have the order of the crate's documentation: the snapshot, the
    /// entries, and the `HardState`.
    pub fn prepare(&mut self, ready: &Ready) -> Vec<Save> {
        self.commit = ready.hs().map_or(self.commit, |state| state.commit);
        let (mut saves, mut save, splits) = (Vec::new(), Save::new(), self.splits_saves);
        if !ready.must_sync() {
            return saves;
        }
        let mut first = ready.entries().first().map(|entry| entry.index);
        if !ready.snapshot().is_empty() {
            let metadata @ &SnapshotMetadata { index, term, .. } = ready.snapshot().get_metadata();
            (self.members, self.members_index) = (metadata.get_conf_state().clone(), 0);
            save = save.snapshot(self.next_snapshot(index, term, ready.snapshot().data.to_vec()));
            save = save.snapshot_members(configuration::listed(&self.members));
            // As in `MemStorage`, a snapshot brings its own commit index.
            save = save.key(COMPACTED_TERM, term.to_le_bytes()).key(COMMIT, index.to_le_bytes());
            // The library has dropped its whole log, even if that continues the snapshot.
            first = Some(index + 1);
            saves.extend(splits.then(|| std::mem::take(&mut save).truncate(index + 1)));
        }
        if let Some(first) = first {
            save = save.append(first, ready.entries().iter().map(saved_entry));
            saves.extend(splits.then(|| std::mem::take(&mut save)));
        }
        if let Some(state) = ready.hs() {
            save = save.vote(state.term, Some(state.vote));
        }
        saves.push(save.key(COMMIT, self.commit.to_le_bytes()));
        saves
    }

    /// Records an applied change of members. Saves the commit index, so that a restart applies the
    /// change again.
    pub fn change_members(&mut self, members: ConfState, index: u64) {
        (self.members, self.members_index) = (members, index);
        self.new_save().begin();
    }

    /// Saves the state at `index` as a snapshot, unless the latest snapshot covers that index, or
    /// the members have changed after it.
    pub fn compact(&mut self, index: u64, state: Vec<u8>) {
        if index <= self.snapshot_index || index < self.members_index {
            return;
        }
        let term = |index| disk::term_at(index).expect("the log has the entry");
        let snapshot = self.next_snapshot(index, term(index), state);
        let mut save = self.new_save().snapshot_beside_log(snapshot);
        save = save.snapshot_members(configuration::listed(&self.members));
        let last = index.saturating_sub(self.keep);
        if last >= disk::first_index() {
            save = save.compact(last).key(COMPACTED_TERM, term(last).to_le_bytes());
        }
        save.begin();
    }

    pub fn end_of_fetch(&self) -> Option<Instant> {
        self.fetches.borrow().first().map(|fetch| fetch.0)
    }

    fn new_save(&self) -> Save {
        Save::new().key(COMMIT, self.commit.to_le_bytes())
    }

    fn next_snapshot(&mut self, index: u64, term: u64, state: Vec<u8>) -> disk::Snapshot {
        self.snapshot_index = index;
        let metadata = self.members.write_to_bytes().expect("it has no required field");
        disk::Snapshot { index, term, state, metadata }
    }
}

impl Storage for Store {
    fn initial_state(&self) -> raft::Result<RaftState> {
        let (term, vote) = (disk::term(), disk::voted_for().unwrap_or(raft::INVALID_ID));
        let state = HardState { term, vote, commit: self.commit, ..Default::default() };
        Ok(RaftState::new(state, self.members.clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        #[cfg(not(feature = "raft06"))] context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low < disk::first_index() {
            return Err(StorageError::Compacted.into());
        }
        assert!(high <= disk::last_index() + 1, "the library reads beyond the log");
        #[cfg(not(feature = "raft06"))]
        if self.fetches_later && low <= self.commit && context.can_async() {
            let wait = if self.queues_fetches { whitewater::apply_delay() } else { Duration::ZERO };
            self.fetches.borrow_mut().push((Instant::now() + wait + FETCH_TIME, context));
            return Err(StorageError::LogTemporarilyUnavailable.into());
        }
        let max_size = max_size.into();
        // An encoded entry has at least four bytes, which limits how many fit into `max_size`.
        let high = high.min(low + 1 + max_size.unwrap_or(raft::NO_LIMIT) / 4);
        let mut entries = disk::with_entries(low..high, |saved| {
            saved.iter().zip(low..).map(|(entry, index)| loaded_entry(entry, index)).collect()
        });
        raft::util::limit_size(&mut entries, max_size);
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        match disk::term_at(index) {
            Some(term) => Ok(term),
            None if index + 1 == disk::first_index() => Ok(number(COMPACTED_TERM)),
            None if index < disk::first_index() => Err(StorageError::Compacted.into()),
            None => Err(StorageError::Unavailable.into()),
        }
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(disk::first_index())
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(disk::last_index())
    }

    /// A new member would refuse a snapshot that doesn't name it. So after a change of members,
    /// the library has to wait for the next one.
    fn snapshot(
        &self,
        request_index: u64,
        #[cfg(not(feature = "raft06"))] _to: u64,
    ) -> raft::Result<Snapshot> {
        let needed = request_index.max(self.members_index);
        let Some(saved) = disk::snapshot().filter(|saved| saved.index >= needed) else {
            whitewater::take_snapshot(needed);
            return Err(StorageError::SnapshotTemporarilyUnavailable.into());
        };
        let mut snapshot = Snapshot::default();
        let metadata = snapshot.mut_metadata();
        (metadata.index, metadata.term) = (saved.index, saved.term);
        metadata.set_conf_state(members_in(&saved));
        snapshot.data = saved.state.into();
        Ok(snapshot)
    }
}

/// Tells the library of the background reads that have ended, and lets it have the entries.
pub fn finish_fetches(node: &mut RawNode<Store>, now: Instant) {
    while node.store().end_of_fetch().is_some_and(|end| end <= now) {
        let (_, context) = node.mut_store().fetches.get_mut().remove(0);
        node.mut_store().fetches_later = false;
        #[cfg(not(feature = "raft06"))]
        node.on_entries_fetched(context);
        node.mut_store().fetches_later = true;
    }
}

pub fn kind_of(entry: &Entry) -> EntryKind {
    match entry.entry_type {
        EntryType::EntryNormal if entry.data.is_empty() => EntryKind::Noop,
        EntryType::EntryNormal => EntryKind::Command,
        _ => EntryKind::Configuration,
    }
}

/// Converts an entry for the disk. The tag holds its type, and above that its context, which has at
/// most one byte.
fn saved_entry(entry: &Entry) -> disk::Entry {
    let tag = entry.entry_type as u32 | u32::from(entry.context.first().copied().unwrap_or(0)) << 8;
    disk::Entry { term: entry.term, kind: kind_of(entry), tag, data: entry.data.to_vec() }
}

fn loaded_entry(saved: &disk::Entry, index: u64) -> Entry {
    let [kind, context, ..] = saved.tag.to_le_bytes();
    let entry_type = EntryType::from_i32(kind.into()).expect("the tag has a type");
    let context = if context == 0 { Vec::new() } else { vec![context] }.into();
    let data = saved.data.clone().into();
    Entry { entry_type, index, term: saved.term, data, context, ..Default::default() }
}

fn members_in(snapshot: &disk::Snapshot) -> ConfState {
    ConfState::parse_from_bytes(&snapshot.metadata).expect("the store has encoded it")
}

fn number(key: &str) -> u64 {
    disk::key(key).map_or(0, |bytes| u64::from_le_bytes(bytes.try_into().expect("it has 8 bytes")))
}
