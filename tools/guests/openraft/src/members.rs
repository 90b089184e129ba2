//! Proposes changes of the members, and checks their results.

use openraft::{ChangeMembers, Precondition};
use whitewater::{Change, disk};

use crate::configuration::{addresses, listed};
use crate::facts::require;
use crate::server::Server;
use crate::types::{Address, Membership, Payload, StoredMembership, Types, index_of};

pub type Edit = ChangeMembers<u64, Address>;

const NO_RESULT: &str = "a membership change gets no result";

impl Server {
    /// Proposes one step of a membership change. The library decides whether that needs a joint
    /// configuration.
    pub async fn change(&self, changes: &[Change]) {
        use Change::*;
        let style = if self.options.is("calls", "mixed") { whitewater::random() % 3 } else { 0 };
        if let (&[AddLearner(id)], 0) = (changes, style) {
            // The call must return once the learner has caught up, or this server doesn't lead it.
            let matched = || self.observer.metrics().replication.as_ref()?.get(&id).copied();
            let is_due = || matched().is_none_or(|last| index_of(last) >= disk::last_index());
            let call = self.raft.add_learner(id, 0, true);
            return drop(self.observer.answer_if(NO_RESULT, is_due, call).await);
        }
        let base = self.observer.metrics().membership_config.clone();
        let [old] = &base.get_joint_config()[..] else { return };
        let (mut voters, mut nodes) = (old.clone(), addresses(base.membership()));
        let mut edits = Vec::new();
        for &change in changes {
            let (AddLearner(id) | AddVoter(id) | Promote(id) | Demote(id) | Remove(id)) = change;
            let node = [(id, *nodes.entry(id).or_default())].into();
            edits.extend(match change {
                AddLearner(_) => vec![Edit::AddNodes(node)],
                AddVoter(_) => vec![Edit::AddVoters(node)],
                Promote(_) => vec![Edit::AddVoterIds([id].into())],
                Demote(_) => vec![Edit::RemoveVoters([id].into())],
                Remove(_) => vec![Edit::RemoveVoters([id].into()), Edit::RemoveNodes([id].into())],
            });
            voters.extend(matches!(change, AddVoter(_) | Promote(_)).then_some(id));
            voters.retain(|&id| change != Demote(id) && change != Remove(id));
            nodes.retain(|&id, _| change != Remove(id));
        }
        if style == 1 {
            edits = vec![Edit::ReplaceAllNodes(nodes.clone()), voters.clone().into()];
        }
        // The library must refuse to append a target whose quorums might miss the current ones.
        let Ok(target) = Membership::new(vec![voters], nodes) else { return };
        if style == 2 {
            let call = self.raft.append_membership(target.clone(), Payload::Blank, [guard(&base)]);
            _ = self.observer.answer(NO_RESULT, call).await;
        }
        let retains = style == 0 || changes.iter().any(|change| matches!(change, Demote(_)));
        let members = self.propose(&base, Edit::Batch(edits), retains).await;
        require(members.is_none_or(|members| members == target), "a change yields other members");
    }

    /// Finishes a change that an earlier leader has begun. openraft leaves that to the application.
    pub async fn leave_joint(&self) {
        let base = self.observer.metrics().membership_config.clone();
        if let [_, new] = &base.get_joint_config()[..] {
            self.propose(&base, Edit::ReplaceAllVoters(new.clone()), true).await;
        }
    }

    /// Gives one of the members a new address. A server that knows no members names itself.
    pub async fn readdress(&self, random: u64) {
        let base = self.observer.metrics().membership_config.clone();
        let members = listed(base.membership());
        let chosen = (random as usize).checked_rem(members.len());
        let id = chosen.map_or(*self.raft.node_id(), |position| members[position].id);
        let after = self.propose(&base, Edit::SetNodes([(id, random % 1000)].into()), true).await;
        let is_same = after.is_none_or(|after| listed(&after) == members);
        require(is_same, "a change yields other members");
    }

    /// Proposes the edit unless the members have changed since `base`, and returns the new members.
    /// On top of a joint configuration, it could lead to three sets of voters, which a status can't
    /// express.
    pub async fn propose(
        &self,
        base: &StoredMembership,
        edit: Edit,
        retains: bool,
    ) -> Option<Membership> {
        let call = self.raft.change_membership_if(edit, retains, [guard(base)]);
        let outcome = self.observer.answer(NO_RESULT, call).await;
        let log = |error: &_| whitewater::log(format_args!("the change has failed: {error}"));
        outcome.inspect_err(log).ok()?.membership
    }
}

fn guard(base: &StoredMembership) -> Precondition<Types> {
    Precondition::LastMembershipLogId { last_membership_log_id: *base.log_id() }
}
