//! Keeps openraft's log and vote on the simulated disk.

use std::io;
use std::ops::Bound::Unbounded;
use std::ops::RangeBounds;
use std::rc::Rc;

use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{LogState, RaftLogReader};
use whitewater::disk::{self, EntryKind, Save};
use whitewater::task;

use crate::encoding::{decode, encode};
use crate::facts::require;
use crate::saved::value_of;
use crate::status::Observer;
use crate::types::{
    Command, Entry, LogId, Payload, Types, Vote, index_of, log_id, term_of, term_of_vote,
};

/// A key for the saves that have no other. `RaftLogStorage` demands that all writes are serialized,
/// and saves with keys can't overtake each other. The state machine has files of its own.
const ORDER: &str = "order";

#[derive(Clone)]
pub struct LogStore {
    observer: Rc<Observer>,
    /// Changes that need no write of their own, and are saved together with the next entries.
    deferred: Save,
}

impl LogStore {
    pub fn new(observer: Rc<Observer>) -> Self {
        Self { observer, deferred: Save::new() }
    }

    /// Waits until the save is durable, unless the option `flush` is `late`.
    async fn finish(&self, save: disk::SaveId) -> io::Result<()> {
        if !self.observer.options.is("flush", "late") {
            save.await;
        }
        self.observer.storage_result()
    }
}

impl RaftLogReader<Types> for LogStore {
    async fn try_get_log_entries<R: RangeBounds<u64>>(
        &mut self,
        range: R,
    ) -> io::Result<Vec<Entry>> {
        if self.observer.options.is("log-reads", "slow") && self.observer.is_running() {
            task::yield_now().await;
        }
        let longest = self.observer.options.start.heartbeat_interval / 4;
        self.observer.delay_if("log-reads", "late", longest).await;
        // Whitewater's indexes are one more than openraft's.
        let start = range.start_bound().map(|index| index + 1);
        let end = range.end_bound().map(|index| index + 1);
        let remaining = disk::with_entries((start, Unbounded), |entries| entries.len() as u64);
        let first = disk::last_index() + 1 - remaining;
        Ok(disk::with_entries((start, end), |entries| {
            entries.iter().zip(first..).map(|(entry, index)| loaded(entry, index)).collect()
        }))
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> io::Result<Vec<Entry>> {
        let mut entries = self.try_get_log_entries(start..end).await?;
        // The library would take the next entries for those that it has asked for.
        require(start + 1 >= disk::first_index(), "replication reads a purged entry");
        if self.observer.options.is("log-reads", "short") {
            entries.truncate(1 + (whitewater::random() % (end - start).max(1)) as usize);
        }
        Ok(entries)
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        Ok(value_of("vote"))
    }
}

impl RaftLogStorage<Types> for LogStore {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let (last_purged_log_id, index) = (value_of("purged"), disk::last_index());
        let last = disk::entry(index).map(|entry| log_id(entry.term, index));
        Ok(LogState { last_purged_log_id, last_log_id: last.or(last_purged_log_id) })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> io::Result<()> {
        self.observer.saves_vote(*vote);
        let save = Save::new().vote(term_of_vote(vote), Some(vote.leader_id.candidate));
        save.key("vote", encode(vote)).begin().await;
        Ok(())
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> io::Result<()> {
        self.observer.commits(committed);
        let save = Save::new().key("committed", encode(&committed));
        if self.observer.options.is("save-commit", "at-once") {
            self.finish(save.begin()).await?;
        } else if self.observer.options.is("save-commit", "lazily") {
            self.deferred = save;
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogId>> {
        Ok(value_of("committed").flatten())
    }

    async fn append<I: IntoIterator<Item = Entry>>(
        &mut self,
        entries: I,
        callback: IOFlushed<Types>,
    ) -> io::Result<()> {
        let first = disk::last_index() + 1;
        let entries: Vec<_> = entries.into_iter().zip(first..).map(stored).collect();
        if self.observer.options.is("writes", "single") && self.observer.is_running() {
            let config = self.observer.raft().config();
            let limit = config.max_append_entries.max(Some(config.max_payload_entries));
            require(Some(entries.len() as u64) <= limit, "an append exceeds max_append_entries");
        }
        let has_members = entries.iter().any(|entry| entry.kind == EntryKind::Configuration);
        let save = std::mem::take(&mut self.deferred).key(ORDER, [1]).append(first, entries);
        let save = if has_members { self.observer.saves_members(save) } else { save.begin() };
        self.observer.facts.last_append.set(save);
        let observer = self.observer.clone();
        task::spawn(async move {
            save.await;
            callback.io_completed(observer.storage_result());
        });
        self.finish(save).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> io::Result<()> {
        let save = Save::new().key(ORDER, [1]).truncate(index_of(last) + 1);
        self.finish(self.observer.saves_members(save)).await
    }

    async fn purge(&mut self, last: LogId) -> io::Result<()> {
        self.finish(Save::new().compact(index_of(last)).key("purged", encode(&last)).begin()).await
    }
}

/// Converts an entry that must get this index. The disk numbers entries by their positions, and so
/// would repair a hole, or an append that the library hasn't made room for with `truncate_after`.
fn stored((entry, index): (Entry, u64)) -> disk::Entry {
    require(index_of(entry.log_id) == index, "an appended entry doesn't continue the log");
    let term = term_of(entry.log_id);
    match entry.payload {
        Payload::Blank => disk::Entry::noop(term),
        Payload::Normal(command) => disk::Entry::command(term, command.0),
        Payload::Membership(members) => disk::Entry::configuration(term, encode(&members)),
    }
}

fn loaded(entry: &disk::Entry, index: u64) -> Entry {
    let payload = match entry.kind {
        EntryKind::Noop => Payload::Blank,
        EntryKind::Configuration => Payload::Membership(decode(&entry.data)),
        _ => Payload::Normal(Command(entry.data.clone())),
    };
    Entry { log_id: log_id(entry.term, index), payload }
}
