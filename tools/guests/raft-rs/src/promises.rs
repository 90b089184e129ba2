//! Checks promises of the library's API that Whitewater's checks of Raft can't see.
//!
//! The adapter asks the library for its state whenever it needs it. Many applications only know
//! what the Readies have told them, so this file checks that both agree.

use raft::eraftpb::HardState;
use raft::{RawNode, Ready, SoftState, StateRole};

use crate::store::Store;

/// Ends the run with a finding unless `is_kept`. The reason becomes the finding's ID.
pub fn require(is_kept: bool, reason: &str) {
    if !is_kept {
        whitewater::fail(format_args!("broken promise: {reason}"));
    }
}

/// The library's state according to its Readies.
pub struct Announced {
    soft: SoftState,
    pub hard: HardState,
}

impl Announced {
    pub fn new(node: &RawNode<Store>) -> Self {
        Self { soft: node.raft.soft_state(), hard: node.raft.hard_state() }
    }

    pub fn follow(&mut self, ready: &Ready) {
        if let Some(&SoftState { leader_id, raft_state }) = ready.ss() {
            self.soft = SoftState { leader_id, raft_state };
        }
        if let Some(hard) = ready.hs() {
            self.hard = hard.clone();
        }
    }

    pub fn is_candidate_in(&self, term: u64) -> bool {
        self.soft.raft_state == StateRole::Candidate && self.hard.term == term
    }

    /// Checks that the Readies have told everything. Call it only if the library has no Ready.
    pub fn check(&self, node: &RawNode<Store>) {
        require(self.soft == node.raft.soft_state(), "no Ready has the latest SoftState");
        require(self.hard == node.raft.hard_state(), "no Ready has the latest HardState");
    }
}

/// Checks the library's applied index after a call that has worked it out. Otherwise, the next
/// `advance_apply_to` would repair a wrong one.
pub fn check_applied(node: &RawNode<Store>, applied: u64) {
    require(node.status().applied == applied, "the applied index differs from what was applied");
}

/// Checks that a Ready's entries follow each other, and its snapshot if it has one. The disk
/// numbers entries by their positions, and so would repair a wrong index.
pub fn check_entries(ready: &Ready) {
    let indexes = || ready.entries().iter().map(|entry| entry.index);
    let first = match ready.snapshot().get_metadata().index {
        0 => indexes().next().unwrap_or_default(),
        last_in_snapshot => last_in_snapshot + 1,
    };
    require(indexes().zip(first..).all(|(index, next)| index == next), "entries have a gap");
}

/// Delivers a tick, and checks its result: after false, an application may skip `has_ready`.
pub fn tick(node: &mut RawNode<Store>) {
    let outputs = |node: &RawNode<Store>| (node.raft.msgs.len(), node.raft.soft_state());
    let before = outputs(node);
    let has_news = node.tick();
    require(has_news || outputs(node) == before, "a tick returns false but has news");
}
