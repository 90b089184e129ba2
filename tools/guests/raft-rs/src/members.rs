//! Proposes the changes of members that Whitewater has planned, and applies the committed ones.

use protobuf::Message as _;
use raft::prelude::*;
use whitewater::Change;

use crate::adapter::Adapter;
use crate::{configuration, rejections, status};

impl Adapter {
    /// Proposes the planned changes as one entry. The library ignores them while another change is
    /// in progress, and Whitewater then asks again.
    pub fn propose_changes(&mut self, planned: &[Change]) {
        // The server may have stepped down while the event was in the mailbox. As a follower, it
        // would forward the change, which could arrive after other changes, and remove the last
        // voter.
        if !self.leads() {
            return;
        }
        let changes: Vec<_> = planned.iter().map(single).collect();
        let _ = match changes[..] {
            [ConfChangeSingle { change_type, node_id, .. }] if self.settings.prefers_v1 => {
                let change = ConfChange { change_type, node_id, ..Default::default() };
                if self.settings.batches_proposals {
                    return self.add_to_batch(EntryType::EntryConfChange, &change);
                }
                self.node.propose_conf_change(Vec::new(), change)
            }
            _ => {
                let (transition, changes) = (self.settings.transition, changes.into());
                let change = ConfChangeV2 { transition, changes, ..Default::default() };
                if self.settings.batches_proposals {
                    return self.add_to_batch(EntryType::EntryConfChangeV2, &change);
                }
                self.node.propose_conf_change(Vec::new(), change)
            }
        };
    }

    fn add_to_batch(&mut self, entry_type: EntryType, change: &impl protobuf::Message) {
        let data = change.write_to_bytes().expect("it has no required field").into();
        self.proposals.push((None, Entry { entry_type, data, ..Default::default() }));
    }

    /// Proposes the empty change that ends a joint configuration, unless the library has done so.
    /// The library drops it during a transfer of the leadership, so each later Ready tries again.
    pub fn leave_joint_configuration(&mut self) {
        let members = &self.node.store().members;
        let is_left_to_library = members.auto_leave && self.settings.trusts_auto_leave;
        let must_leave = !members.voters_outgoing.is_empty() && !is_left_to_library;
        if must_leave && self.leads() && !self.node.raft.has_pending_conf() {
            let _ = self.node.propose_conf_change(Vec::new(), ConfChangeV2::default());
        }
    }

    pub fn apply_change(&mut self, entry: &Entry) {
        whitewater::report(&status::of(self)); // so the checks judge this commit by the old members
        if self.rejects(entry) {
            return;
        }
        let outcome = if entry.entry_type == EntryType::EntryConfChange {
            ConfChange::parse_from_bytes(&entry.data).map(|v1| self.node.apply_conf_change(&v1))
        } else {
            ConfChangeV2::parse_from_bytes(&entry.data).map(|v2| self.node.apply_conf_change(&v2))
        };
        match outcome.expect("the library has encoded it") {
            Ok(members) => {
                self.members = configuration::listed(&members);
                self.node.mut_store().change_members(members, entry.index);
            }
            // A leader appends any empty change in a joint configuration, but only the one with the
            // transition `Auto` is valid. All servers get the same error for the others.
            Err(_) if entry.context[..] == rejections::MAY_BE_INVALID => {}
            Err(error) => whitewater::fail(error),
        }
        if self.settings.steps_down && self.leads() && !self.node.raft.promotable() {
            // An earlier change of this batch may have left messages, which `advance` accepts only
            // from a leader.
            let messages = std::mem::take(&mut self.node.raft.msgs);
            self.send(messages);
            self.node.raft.become_follower(self.node.raft.term, raft::INVALID_ID);
        }
    }
}

fn single(change: &Change) -> ConfChangeSingle {
    let (change_type, node_id) = match *change {
        Change::AddVoter(id) | Change::Promote(id) => (ConfChangeType::AddNode, id),
        Change::AddLearner(id) | Change::Demote(id) => (ConfChangeType::AddLearnerNode, id),
        Change::Remove(id) => (ConfChangeType::RemoveNode, id),
    };
    ConfChangeSingle { change_type, node_id, ..Default::default() }
}
