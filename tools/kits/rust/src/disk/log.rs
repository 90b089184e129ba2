//! The entries and the snapshot on a disk. They change as in Whitewater's `disk_contents.cpp`, so
//! a server reads the same before and after a restart.

use std::ops::{Bound, RangeBounds};

use super::entry::{Entry, Snapshot};

#[derive(Default)]
pub struct Log {
    pub first_index: u64,
    pub entries: Vec<Entry>,
    /// The latest snapshot, whose index is 0 if there is none.
    pub snapshot: Snapshot,
}

impl Log {
    /// Returns the index after the last entry.
    pub fn end(&self) -> u64 {
        self.first_index + self.entries.len() as u64
    }

    /// Returns the number of entries before this index.
    fn position(&self, index: u64) -> usize {
        (index.clamp(self.first_index, self.end()) - self.first_index) as usize
    }

    pub fn range(&self, indexes: impl RangeBounds<u64>) -> &[Entry] {
        let start = match indexes.start_bound() {
            Bound::Included(&index) => index,
            Bound::Excluded(index) => index.saturating_add(1),
            Bound::Unbounded => 0,
        };
        let end = match indexes.end_bound() {
            Bound::Included(index) => index.saturating_add(1),
            Bound::Excluded(&index) => index,
            Bound::Unbounded => u64::MAX,
        };
        &self.entries[self.position(start)..self.position(end.max(start))]
    }

    pub fn term_at(&self, index: u64) -> Option<u64> {
        let in_log = self.range(index..=index).first().map(|entry| entry.term);
        in_log.or((index == self.snapshot.index).then_some(self.snapshot.term))
    }

    /// Removes the entries that the snapshot covers. Keeps the later ones only if the log has the
    /// snapshot's last entry with the same term, or begins right after it.
    pub fn begin_after_snapshot(&mut self) {
        let Snapshot { index, term, .. } = self.snapshot;
        if self.first_index > index + 1 || self.term_at(index) != Some(term) {
            self.entries.clear();
            self.first_index = index + 1;
        }
        self.compact(index);
    }

    pub fn compact(&mut self, up_to: u64) {
        self.entries.drain(..self.position(up_to + 1));
        self.first_index = self.first_index.max(up_to + 1);
    }

    /// Replaces the log from `index` on. If the log ends at 5 and `index` is 8, the old entries go,
    /// and the log begins at 8. If `index` lies before the log, the log grows back to there, but
    /// only with entries that the snapshot doesn't cover.
    pub fn replace(&mut self, index: u64, entries: Vec<Entry>) {
        if index > self.end() && !entries.is_empty() {
            self.compact(index - 1);
        }
        self.entries.truncate(self.position(index));
        let uncovered = index.max(self.snapshot.index + 1);
        if entries.is_empty() || uncovered < index + entries.len() as u64 {
            self.first_index = self.first_index.min(uncovered);
        }
        let covered = self.first_index.saturating_sub(index) as usize;
        self.entries.extend(entries.into_iter().skip(covered));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the indexes that this snapshot leaves of a log with the entries 3 to 5 of term 1.
    fn after_snapshot(index: u64, term: u64) -> std::ops::Range<u64> {
        let snapshot = Snapshot { index, term, ..Snapshot::default() };
        let mut log = Log { first_index: 3, entries: vec![Entry::noop(1); 3], snapshot };
        log.begin_after_snapshot();
        log.first_index..log.end()
    }

    #[test]
    fn only_entries_that_continue_a_snapshot_stay() {
        assert_eq!(after_snapshot(1, 1), 2..2);
        assert_eq!(after_snapshot(2, 1), 3..6);
        assert_eq!(after_snapshot(4, 1), 5..6);
        assert_eq!(after_snapshot(4, 2), 5..5);
        assert_eq!(after_snapshot(9, 1), 10..10);
    }
}
