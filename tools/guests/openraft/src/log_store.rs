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
use crate::options::Options;
use crate::saved::{saved_vote, value_of};
use crate::status::Observer;
use crate::types::{
    Command, Entry, LogId, Payload, Types, Vote, index_of, log_id, term_of, term_of_vote,
};

#[derive(Clone)]
pub struct LogStore {
    options: Options,
    observer: Rc<Observer>,
    /// Changes that need no write of their own, and are saved together with the next entries.
    deferred: Save,
}

impl LogStore {
    pub fn new(options: Options, observer: Rc<Observer>) -> Self {
        Self { options, observer, deferred: Save::new() }
    }

    /// Waits until the save is durable, unless the option `flush` is `late`.
    async fn finish(&self, save: disk::SaveId) -> io::Result<()> {
        if !self.options.flushes_late {
            save.await;
        }
        Ok(())
    }
}

impl RaftLogReader<Types> for LogStore {
    async fn try_get_log_entries<R: RangeBounds<u64>>(
        &mut self,
        range: R,
    ) -> io::Result<Vec<Entry>> {
        if self.options.reads_slowly && self.observer.is_running() {
            task::yield_now().await;
        }
        // Whitewater's indexes are one more than openraft's.
        let start = range.start_bound().map(|index| index + 1);
        let end = range.end_bound().map(|index| index + 1);
        let remaining = disk::with_entries((start, Unbounded), |entries| entries.len() as u64);
        let first = disk::last_index() + 1 - remaining;
        Ok(disk::with_entries((start, end), |entries| {
            entries.iter().zip(first..).map(|(entry, index)| loaded(entry, index)).collect()
        }))
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        Ok(saved_vote())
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
        if self.options.saves_commit {
            self.finish(save.begin()).await?;
        } else if self.options.defers_commit {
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
        let has_members = entries.iter().any(|entry| entry.kind == EntryKind::Configuration);
        let save = std::mem::take(&mut self.deferred).append(first, entries);
        let save = if has_members { self.observer.saves_members(save) } else { save.begin() };
        task::spawn(async move {
            save.await;
            callback.io_completed(Ok(()));
        });
        self.finish(save).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> io::Result<()> {
        self.finish(self.observer.saves_members(Save::new().truncate(index_of(last) + 1))).await
    }

    async fn purge(&mut self, last: LogId) -> io::Result<()> {
        self.finish(Save::new().compact(index_of(last)).key("purged", encode(&last)).begin()).await
    }
}

/// Converts an entry that must get this index. The disk numbers entries by their positions, and so
/// would repair a hole, or an append that the library hasn't made room for with `truncate_after`.
fn stored((entry, index): (Entry, u64)) -> disk::Entry {
    if index_of(Some(entry.log_id)) != index {
        whitewater::fail("broken promise: an appended entry doesn't continue the log");
    }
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
