//! The kit's copy of a server's disk, which answers all reads.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::task::Waker;

use super::entry::{Entry, Snapshot};
use super::log::Log;
use crate::abi;

#[derive(Default)]
pub(crate) struct Disk {
    pub term: u64,
    pub voted_for: Option<u64>,
    pub log: Log,
    pub keys: BTreeMap<String, Vec<u8>>,
    /// The ID of the latest save that was begun without blocking.
    pub last_begun: u64,
    /// The IDs of the saves that aren't durable yet.
    pub open_saves: BTreeSet<u64>,
    /// The tasks that await a save, each with the ID of that save.
    pub waiters: Vec<(u64, Waker)>,
    /// Makes `Save::begin` block the whole server, as `Save::sync` does. It is set while an async
    /// server starts.
    pub is_blocking: bool,
}

impl Disk {
    /// # Safety
    ///
    /// `from` must be the argument of the harness's current call.
    pub unsafe fn from_abi(from: &abi::Start) -> Self {
        // SAFETY: The harness keeps its arrays and bytes until the call ends.
        unsafe {
            let entries = abi::slice(from.entries, from.entry_count).iter();
            let entries = entries.map(|entry| Entry::from_abi(entry)).collect();
            let snapshot = Snapshot::from_abi(&from.snapshot);
            let keys = abi::slice(from.keys, from.key_count).iter();
            Self {
                term: from.term,
                voted_for: (from.voted_for != 0).then_some(from.voted_for.into()),
                log: Log { first_index: from.first_index, entries, snapshot },
                keys: keys.map(|pair| (pair.key.to_text(), pair.value.view().to_vec())).collect(),
                ..Self::default()
            }
        }
    }

    /// Notes that the saves with these IDs are durable, and wakes the tasks that await them.
    pub fn mark_durable(&mut self, saves: RangeInclusive<u64>) {
        self.open_saves.retain(|id| !saves.contains(id));
        self.waiters.extract_if(.., |(id, _)| saves.contains(id)).for_each(|it| it.1.wake());
    }
}
