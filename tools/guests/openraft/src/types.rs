//! Chooses openraft's types, and translates its positions into Whitewater's.

use std::fmt;

use openraft::vote::RaftLeaderId;

use crate::leader_id::{LeaderId, Term};

openraft::declare_raft_types!(
    pub Types:
        D = Command,
        R = (LogId, Vec<u8>), // the entry that was applied, and its command
        Node = Address,
        LeaderId = LeaderId,
        AsyncRuntime = crate::runtime::Runtime,
);

pub type Metrics = openraft::RaftMetrics<Types>;
pub type Vote = openraft::Vote<LeaderId>;
pub type LogId = openraft::LogId<Term>;
pub type Payload = openraft::EntryPayload<Command, Membership>;
pub type Entry = openraft::Entry<Term, Payload>;
pub type Membership = openraft::Membership<u64, Address>;
pub type StoredMembership = openraft::StoredMembership<Term, Membership>;
pub type SnapshotMeta = openraft::SnapshotMeta<Term, Membership>;
pub type Snapshot = openraft::Snapshot<Term, Membership, Vec<u8>>;

/// A member's address. Its value doesn't affect delivery, but a change makes the leader connect
/// again.
pub type Address = u64;

#[derive(Clone, Debug)]
pub struct Command(pub Vec<u8>);

impl fmt::Display for Command {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} bytes", self.0.len())
    }
}

/// Returns Whitewater's index, which is one more than openraft's, or 0 for `None`.
pub fn index_of(id: impl Into<Option<LogId>>) -> u64 {
    id.into().map_or(0, |id| id.index + 1)
}

/// Returns Whitewater's term of an entry, or 0 for `None`.
pub fn term_of(id: impl Into<Option<LogId>>) -> u64 {
    id.into().map_or(0, |id| id.leader_id.0)
}

pub fn term_of_vote(vote: &Vote) -> u64 {
    vote.leader_id.to_committed().0
}

/// Returns openraft's ID for Whitewater's term and index.
pub fn log_id(term: u64, index: u64) -> LogId {
    LogId::new(Term(term), index - 1)
}
