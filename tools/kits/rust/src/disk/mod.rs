//! The server's disk, which holds a term, a vote, a log, a snapshot, and keys of your own.
//!
//! A [`Save`] writes to it. Reads see each save at once, as with a file, but a crash loses those
//! that weren't durable yet. Each [`Save`] is all or nothing. Indexes
//! count from 1. The functions act for the running server, and panic if there is none. So your
//! library's storage trait needs no state of its own:
//!
//! ```
//! use whitewater::disk::{self, Entry, Save};
//!
//! fn append(command: Vec<u8>) -> u64 {
//!     let index = disk::last_index() + 1;
//!     Save::new().append(index, [Entry::command(disk::term(), command)]).sync();
//!     assert_eq!(disk::term_at(index), Some(disk::term()));
//!     index
//! }
//! ```

pub(crate) mod contents;
mod entry;
mod log;
mod save;

use std::ops::RangeBounds;

pub use entry::{Entry, EntryKind, Snapshot};
pub use save::{Save, SaveId};

use crate::node;
use contents::Disk;

/// Returns the term that was saved last, or 0.
pub fn term() -> u64 {
    read(|disk| disk.term)
}

/// Returns the vote that was saved last.
pub fn voted_for() -> Option<u64> {
    read(|disk| disk.voted_for)
}

/// Returns the index at which the log begins. That is 1 until a snapshot replaces entries.
pub fn first_index() -> u64 {
    read(|disk| disk.log.first_index)
}

/// Returns the index of the last entry, or `first_index() - 1` if the log is empty.
pub fn last_index() -> u64 {
    read(|disk| disk.log.end() - 1)
}

/// Returns the term of an entry in the log, or of the snapshot's last one. Without a snapshot,
/// the index 0 has the term 0.
pub fn term_at(index: u64) -> Option<u64> {
    read(|disk| disk.log.term_at(index))
}

/// Returns the entry with this index, if the log has it.
pub fn entry(index: u64) -> Option<Entry> {
    with_entries(index..=index, |entries| entries.first().cloned())
}

/// Returns those entries with these indexes that the log has.
pub fn entries(indexes: impl RangeBounds<u64>) -> Vec<Entry> {
    with_entries(indexes, <[Entry]>::to_vec)
}

/// Like [`entries`], but copies nothing. The closure must not save.
pub fn with_entries<T>(indexes: impl RangeBounds<u64>, look: impl FnOnce(&[Entry]) -> T) -> T {
    read(|disk| look(disk.log.range(indexes)))
}

/// Returns the latest snapshot. At a start, Whitewater's state machine has its state already.
pub fn snapshot() -> Option<Snapshot> {
    read(|disk| (disk.log.snapshot.index != 0).then(|| disk.log.snapshot.clone()))
}

/// Returns the value that [`Save::key`] has stored.
pub fn key(name: &str) -> Option<Vec<u8>> {
    read(|disk| disk.keys.get(name).cloned())
}

fn read<T>(look: impl FnOnce(&Disk) -> T) -> T {
    node::with(|node| look(&node.disk.borrow()))
}
