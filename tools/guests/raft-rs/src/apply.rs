//! The state machine, which may lag behind the commit index.

use raft::eraftpb::Entry;
use whitewater::disk::EntryKind;

use crate::adapter::{Adapter, Batch};
use crate::promises::require;
use crate::{limits, store};

impl Adapter {
    pub fn apply_soon(&mut self, entries: Vec<Entry>) {
        let fits = limits::fit(&entries, self.limits.applying_bytes);
        require(fits, "a Ready exceeds max_committed_size_per_ready");
        if !entries.is_empty() {
            self.batches.push_back(Batch { entries, due: self.now + whitewater::apply_delay() });
        }
    }

    pub fn has_due_batch(&self) -> bool {
        self.batches.front().is_some_and(|batch| batch.due <= self.now)
    }

    pub fn apply_due_batches(&mut self) {
        while self.has_due_batch() {
            for entry in &self.batches.pop_front().expect("one is due").entries {
                self.apply(entry);
            }
        }
    }

    fn apply(&mut self, entry: &Entry) {
        // Whitewater sees only the commands, so it would miss a gap among the other entries.
        if entry.index != self.applied + 1 {
            whitewater::fail("committed entries skip or repeat an entry");
        }
        match store::kind_of(entry) {
            EntryKind::Command => whitewater::apply(entry.index, &entry.data),
            EntryKind::Configuration => self.apply_change(entry),
            _ => {}
        }
        self.applied = entry.index;
    }
}
