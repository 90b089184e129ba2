//! Changes of members that the application rejects when it applies them, as TiKV does with one that
//! was planned for an earlier configuration.

use protobuf::{Message as _, ProtobufEnum};
use raft::prelude::*;

use crate::adapter::Adapter;
use crate::configuration;
use crate::promises::require;

/// The server that such a change would add. No scenario has it.
const REJECTED_ID: u64 = 66;
/// The context of its entry. The store keeps one byte of a context.
const CONTEXT: [u8; 1] = *b"R";
/// The context of an empty change, for which `apply_conf_change` may return an error.
pub const MAY_BE_INVALID: [u8; 1] = *b"E";

impl Adapter {
    /// Proposes a change that never takes effect. So a follower may forward it, unlike a planned
    /// change.
    pub fn propose_rejected_change(&mut self, random: u64) {
        let change = ConfChange { node_id: REJECTED_ID, ..Default::default() };
        let single = ConfChangeSingle { node_id: REJECTED_ID, ..Default::default() };
        let v2 = ConfChangeV2 { changes: vec![single].into(), ..Default::default() };
        let _ = match random % 2 {
            0 => self.node.propose_conf_change(CONTEXT.to_vec(), change),
            _ => self.node.propose_conf_change(CONTEXT.to_vec(), v2),
        };
    }

    /// Proposes an empty command, or an empty change with one of the three transitions. With
    /// `Auto`, that ends a joint configuration.
    pub fn propose_nothing(&mut self, random: u64) {
        let Some(transition) = ConfChangeTransition::from_i32(random as i32 & 3) else {
            return drop(self.node.propose(Vec::new(), Vec::new()));
        };
        let change = ConfChangeV2 { transition, ..Default::default() };
        let _ = self.node.propose_conf_change(MAY_BE_INVALID.to_vec(), change);
    }

    /// Returns true for an entry of `propose_rejected_change`. The application may skip
    /// `apply_conf_change`, or call it with the ID 0. It does the latter for a `ConfChange`.
    pub fn rejects(&mut self, entry: &Entry) -> bool {
        let is_v1 = entry.entry_type == EntryType::EntryConfChange;
        let is_rejected = if is_v1 {
            ConfChange::parse_from_bytes(&entry.data).is_ok_and(|v1| v1.node_id == REJECTED_ID)
        } else {
            ConfChangeV2::parse_from_bytes(&entry.data)
                .is_ok_and(|v2| v2.changes.iter().any(|single| single.node_id == REJECTED_ID))
        };
        require(!is_rejected || entry.context[..] == CONTEXT, "an entry has lost its context");
        if is_rejected && is_v1 {
            let after = self.node.apply_conf_change(&ConfChange::default());
            let is_same = after.is_ok_and(|state| configuration::listed(&state) == self.members);
            require(is_same, "a canceled change has taken effect");
        }
        is_rejected
    }
}
