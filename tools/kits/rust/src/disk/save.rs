//! Writes to the disk.

use std::pin::Pin;
use std::task::{Context, Poll};

use super::contents::Disk;
use super::entry::{Entry, Snapshot};
use crate::abi::{self, Bytes};
use crate::node;
use crate::status::Member;
use crate::task::waits::Wait;

/// One write, all or nothing. A crash can fall between two. The log, the term and vote, the
/// snapshot, and the keys are separate files, so only saves that share one become durable in order,
/// unless you declare `Needs::ONE_LOG`.
///
/// ```
/// use whitewater::disk::{Entry, Save};
///
/// fn vote(term: u64, candidate: u64) {
///     Save::new().vote(term, Some(candidate)).sync(); // the whole server waits
/// }
///
/// async fn append(index: u64, entries: Vec<Entry>) {
///     Save::new().append(index, entries).begin().await; // only this task waits
/// }
/// ```
#[derive(Clone, Debug, Default)]
#[must_use = "a save does nothing until you call `sync` or `begin`"]
pub struct Save {
    vote: Option<(u64, Option<u64>)>,
    first_index: u64,
    entries: Vec<Entry>,
    snapshot: Snapshot,
    snapshot_members: Vec<Member>,
    keeps_log: bool,
    compact_index: u64,
    keys: Vec<(String, Vec<u8>)>,
}

impl Save {
    /// Returns a save that changes nothing yet.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the term and the vote.
    pub fn vote(self, term: u64, voted_for: Option<u64>) -> Self {
        Self { vote: Some((term, voted_for.filter(|&id| id != 0))), ..self }
    }

    /// Replaces the log from `first_index` on. A save has only one `append` or `truncate`.
    pub fn append(self, first_index: u64, entries: impl IntoIterator<Item = Entry>) -> Self {
        if first_index == 0 {
            node::misused("a save begins at index 0; if your log does, add 1 to each index");
        } else if self.first_index != 0 {
            node::misused("a save has two calls of `append` or `truncate`; make them one");
        }
        Self { first_index, entries: entries.into_iter().collect(), ..self }
    }

    /// Removes the entries from `first_index` on.
    pub fn truncate(self, first_index: u64) -> Self {
        self.append(first_index, [])
    }

    /// Stores a snapshot, and removes the entries that it covers. If the log lacks the snapshot's
    /// last entry, all entries go. This happens before the other changes.
    pub fn snapshot(self, snapshot: Snapshot) -> Self {
        Self { snapshot, keeps_log: false, ..self }
    }

    /// Stores a snapshot, and leaves the log as it is, for a library that compacts separately.
    pub fn snapshot_beside_log(self, snapshot: Snapshot) -> Self {
        Self { snapshot, keeps_log: true, ..self }
    }

    /// Reports the members that the library has put into the snapshot, for the check
    /// `snapshot_members`. They aren't stored, so keep them in the snapshot's metadata, too.
    pub fn snapshot_members(self, members: impl IntoIterator<Item = Member>) -> Self {
        Self { snapshot_members: members.into_iter().collect(), ..self }
    }

    /// Removes the entries up to and including `index`. A shorter log resumes after it.
    pub fn compact(self, index: u64) -> Self {
        Self { compact_index: index, ..self }
    }

    /// Stores anything else, such as the commit index. An empty value removes the key.
    pub fn key(mut self, name: &str, value: impl Into<Vec<u8>>) -> Self {
        self.keys.push((name.into(), value.into()));
        self
    }

    /// Writes, and returns once that is durable. The server does nothing else meanwhile.
    pub fn sync(self) {
        self.write(|_| SaveId::default());
    }

    /// Writes, and lets the server go on. [`Event::Saved`](crate::Event::Saved) tells a `Server`
    /// when that is durable, and an `AsyncServer` awaits the result.
    pub fn begin(self) -> SaveId {
        self.write(|disk| {
            if disk.is_blocking {
                return SaveId::default();
            }
            disk.last_begun += 1;
            disk.open_saves.insert(disk.last_begun);
            SaveId(disk.last_begun)
        })
    }

    /// Passes the save to the harness, and then changes the kit's copy of the disk. If `choose_id`
    /// returns the default ID, the save blocks the server.
    fn write(self, choose_id: fn(&mut Disk) -> SaveId) -> SaveId {
        node::with(|node| {
            let Ok(mut disk) = node.disk.try_borrow_mut() else {
                node::misused("the closure of `disk::with_entries` saves; use `disk::entries`");
            };
            let id = choose_id(&mut disk);
            (disk.term, disk.voted_for) = self.vote.unwrap_or((disk.term, disk.voted_for));
            let entries: Vec<_> = self.entries.iter().map(Entry::to_abi).collect();
            let keys = self.keys.iter().map(|(name, value)| abi::Key {
                key: Bytes::of(name.as_bytes()),
                value: Bytes::of(value),
            });
            let keys: Vec<_> = keys.collect();
            let members: Vec<_> =
                self.snapshot_members.iter().copied().map(Member::to_abi).collect();
            let save = abi::Save {
                struct_size: abi::size::<abi::Save>(),
                voted_for: disk.voted_for.map_or(0, abi::server),
                term: disk.term,
                id: id.0,
                first_index: self.first_index,
                entries: entries.as_ptr(),
                entry_count: entries.len(),
                snapshot: self.snapshot.to_abi(),
                keys: keys.as_ptr(),
                key_count: keys.len(),
                keeps_log: self.keeps_log.into(),
                compact_index: self.compact_index,
                snapshot_members: members.as_ptr(),
                snapshot_member_count: members.len(),
            };
            // SAFETY: The arrays and their bytes outlive the call.
            node.act_on(entries.len() + keys.len() + members.len(), self.size(), |h| unsafe {
                ((*h).save)(h, &save)
            });
            self.apply_to(&mut disk);
            id
        })
    }

    fn size(&self) -> usize {
        let entries = self.entries.iter().map(|entry| entry.data.len());
        let keys = self.keys.iter().map(|(name, value)| name.len() + value.len());
        entries.chain(keys).chain([self.snapshot.state.len(), self.snapshot.metadata.len()]).sum()
    }

    /// Changes the kit's copy of the disk, so that reads see this save at once.
    fn apply_to(self, disk: &mut Disk) {
        if self.snapshot.index != 0 {
            disk.log.snapshot = self.snapshot;
            if !self.keeps_log {
                disk.log.begin_after_snapshot();
            }
        }
        if self.compact_index != 0 {
            disk.log.compact(self.compact_index);
        }
        if self.first_index != 0 {
            disk.log.replace(self.first_index, self.entries);
        }
        for (name, value) in self.keys {
            if value.is_empty() {
                disk.keys.remove(&name);
            } else {
                disk.keys.insert(name, value);
            }
        }
    }
}

/// The ID of a save that has begun. A task can await it. Later saves have greater IDs, and the
/// default ID counts as durable from the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SaveId(pub(crate) u64);

impl SaveId {
    /// Returns true if the disk has said that no crash can lose this save.
    pub fn is_durable(self) -> bool {
        node::with(|node| !node.disk.borrow().open_saves.contains(&self.0))
    }
}

impl Future for SaveId {
    type Output = ();

    #[track_caller]
    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<()> {
        node::poll(Wait::here("a save"), context, |waker| {
            if self.is_durable() {
                return Poll::Ready(());
            }
            node::with(|node| node.disk.borrow_mut().waiters.push((self.0, waker.clone())));
            Poll::Pending
        })
    }
}
