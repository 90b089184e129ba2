//! Reads the keys, the snapshot, and the members from the simulated disk.

use whitewater::disk::{self, EntryKind};

use crate::configuration::Configuration;
use crate::encoding::{Wire, decode};
use crate::types::{Snapshot, StoredMembership, index_of, log_id};

/// Decodes the value that the log store has saved under this key.
pub fn value_of<T: Wire>(key: &str) -> Option<T> {
    disk::key(key).map(|bytes| decode(&bytes))
}

pub fn saved_snapshot() -> Option<Snapshot> {
    disk::snapshot().map(|saved| Snapshot { meta: decode(&saved.metadata), snapshot: saved.state })
}

/// Returns the latest configuration on the disk.
pub fn saved_members() -> Configuration {
    let snapshot = saved_snapshot().map(|snapshot| snapshot.meta).unwrap_or_default();
    let first = disk::first_index().max(index_of(snapshot.last_log_id) + 1);
    let in_log = disk::with_entries(first.., |entries| {
        let offset = entries.iter().rposition(|entry| entry.kind == EntryKind::Configuration)?;
        let id = log_id(entries[offset].term, first + offset as u64);
        Some(StoredMembership::new(Some(id), decode(&entries[offset].data)))
    });
    Configuration::of(&in_log.unwrap_or(snapshot.last_membership))
}
