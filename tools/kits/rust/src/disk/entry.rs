//! Entries and snapshots.

use crate::abi::{self, Bytes};

/// The kind of an entry: a command for the state machine, or one of the library's own entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EntryKind {
    /// Its data is exactly what was proposed. With your own state machine, it may be anything.
    #[default]
    Command,
    /// It means nothing to the state machine, such as the first entry of a leader.
    Noop,
    /// It changes the members.
    Configuration,
    /// A command whose data begins with `tag` bytes of your own, such as a session's ID.
    WrappedCommand,
}

/// An entry of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The term of the leader that created it.
    pub term: u64,
    /// The meaning of its data.
    pub kind: EntryKind,
    /// A number for the adapter, which gets it back unchanged.
    pub tag: u32,
    /// The content, which must be the same on all servers.
    pub data: Vec<u8>,
}

impl Entry {
    /// Returns an entry with a proposed command.
    pub fn command(term: u64, data: impl Into<Vec<u8>>) -> Self {
        Self { term, data: data.into(), ..Self::default() }
    }

    /// Returns an empty entry.
    pub fn noop(term: u64) -> Self {
        Self { term, kind: EntryKind::Noop, ..Self::default() }
    }

    /// Returns an entry that changes the members, in an encoding of your choice.
    pub fn configuration(term: u64, data: impl Into<Vec<u8>>) -> Self {
        Self { kind: EntryKind::Configuration, ..Self::command(term, data) }
    }

    /// # Safety
    ///
    /// The entry's bytes must be valid.
    pub(super) unsafe fn from_abi(entry: &abi::Entry) -> Self {
        use EntryKind::{Command, Configuration, Noop, WrappedCommand};
        let kind = [Command, Noop, Configuration, WrappedCommand][entry.kind as usize];
        // SAFETY: The caller promises that the entry's bytes are valid.
        Self { term: entry.term, kind, tag: entry.tag, data: unsafe { entry.data.view() }.to_vec() }
    }

    pub(crate) fn to_abi(&self) -> abi::Entry {
        let data = Bytes::of(&self.data);
        abi::Entry { term: self.term, kind: self.kind as u32, tag: self.tag, data }
    }
}

/// A state that replaces the log up to an entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The index of the last entry that it covers.
    pub index: u64,
    /// The term of the last entry that it covers.
    pub term: u64,
    /// The state machine's bytes at `index`: those that Whitewater gave some server, or your own.
    pub state: Vec<u8>,
    /// Bytes for the adapter, such as the members.
    pub metadata: Vec<u8>,
}

impl Snapshot {
    /// # Safety
    ///
    /// The snapshot's bytes must be valid.
    pub(super) unsafe fn from_abi(from: &abi::Snapshot) -> Self {
        // SAFETY: The caller promises that the snapshot's bytes are valid.
        let [state, metadata] = [from.state, from.metadata].map(|b| unsafe { b.view() }.to_vec());
        Self { index: from.index, term: from.term, state, metadata }
    }

    pub(super) fn to_abi(&self) -> abi::Snapshot {
        let (state, metadata) = (Bytes::of(&self.state), Bytes::of(&self.metadata));
        abi::Snapshot { index: self.index, term: self.term, state, metadata }
    }
}
