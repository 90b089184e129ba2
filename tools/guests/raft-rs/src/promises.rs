//! Checks promises of the library's API that Whitewater's checks of Raft can't see.
//!
//! The adapter asks the library for its state whenever it needs it. Many applications only know
//! what the Readies have told them, so this file checks that both agree.

use raft::eraftpb::HardState;
use raft::{RawNode, Ready, SoftState};

use crate::{Adapter, Store};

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
}

impl Adapter {
    /// Checks that the Readies have told everything. Call it only if the library has no Ready.
    pub fn check_announced(&self) {
        let raft = &self.node.raft;
        require(self.announced.soft == raft.soft_state(), "no Ready has the latest SoftState");
        require(self.announced.hard == raft.hard_state(), "no Ready has the latest HardState");
    }

    /// Checks the library's applied index after a call that has worked it out. Otherwise, the next
    /// `advance_apply_to` would repair a wrong one.
    pub fn check_applied(&self) {
        let is_right = self.node.status().applied == self.applied;
        require(is_right, "the applied index differs from what was applied");
    }

    /// Delivers a tick. If that returns false, an application may skip `has_ready`.
    pub fn tick(&mut self) {
        let outputs = |node: &RawNode<Store>| (node.raft.msgs.len(), node.raft.soft_state());
        let before = outputs(&self.node);
        let has_news = self.node.tick();
        require(has_news || outputs(&self.node) == before, "a tick returns false but has news");
    }
}
