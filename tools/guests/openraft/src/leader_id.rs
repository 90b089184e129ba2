//! A leader ID that behaves like either of openraft's two, so that one build tests both.
//!
//! *Advanced* IDs are ordered by round and then by candidate, so a round can have several leaders,
//! one after the other. *Standard* IDs of the same round aren't comparable, as in the Raft paper.

use std::cell::Cell;
use std::cmp::Ordering;
use std::fmt;

use openraft::vote::{LeaderIdCompare, RaftLeaderId};
use whitewater::paired_term;

thread_local! {
    /// True if the option `leader-ids` is `standard`. The kit gives each start of a server its own
    /// thread-local variables.
    pub static IS_STANDARD: Cell<bool> = const { Cell::new(false) };
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LeaderId {
    pub round: u64,
    pub candidate: u64,
}

/// The part of a leader's ID that its entries carry. This is the term for Whitewater's checks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Term(pub u64);

// `TOTALLY_ORDERED` stays false. It matters only if elections and commits have different quorums.
impl RaftLeaderId for LeaderId {
    type Term = u64;
    type NodeId = u64;
    type Committed = Term;

    fn new(round: u64, candidate: u64) -> Self {
        Self { round, candidate }
    }

    fn term(&self) -> u64 {
        self.round
    }

    fn node_id(&self) -> &u64 {
        &self.candidate
    }

    // Each server that calls `initialize` writes a first entry in round 0. openraft's advanced ID
    // names the writer there, but Whitewater needs first entries that are the same everywhere.
    fn to_committed(&self) -> Term {
        let is_anonymous = self.round == 0 || IS_STANDARD.get();
        Term(paired_term(self.round, if is_anonymous { 0 } else { self.candidate }))
    }
}

impl PartialOrd for LeaderId {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        if IS_STANDARD.get() {
            LeaderIdCompare::std(self, other)
        } else {
            LeaderIdCompare::adv(self, other)
        }
    }
}

impl PartialEq<Term> for LeaderId {
    fn eq(&self, term: &Term) -> bool {
        self.partial_cmp(term) == Some(Ordering::Equal)
    }
}

// With standard IDs, the winner of a round ranks above all of its candidates.
impl PartialOrd<Term> for LeaderId {
    fn partial_cmp(&self, term: &Term) -> Option<Ordering> {
        let tie = if IS_STANDARD.get() { Ordering::Less } else { Ordering::Equal };
        Some(self.to_committed().cmp(term).then(tie))
    }
}

impl fmt::Display for LeaderId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "T{}-N{}", self.round, self.candidate)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        const ROUND: u64 = paired_term(1, 0);
        match (self.0 / ROUND, self.0 % ROUND) {
            (round, 0) => write!(out, "T{round}"),
            (round, candidate) => LeaderId { round, candidate }.fmt(out),
        }
    }
}
