//! Proposes changes of the members.

use openraft::async_runtime::WatchReceiver;
use openraft::{ChangeMembers, Precondition};
use whitewater::Change;

use crate::configuration::listed;
use crate::machine::Raft;
use crate::types::{Address, StoredMembership};

type Edit = ChangeMembers<u64, Address>;

/// Proposes one step of a membership change. The library decides whether that needs a joint
/// configuration.
pub async fn change(raft: &Raft, changes: &[Change]) {
    if let [Change::AddLearner(id)] = *changes {
        return drop(raft.add_learner(id, 0, true).await);
    }
    let edits = changes.iter().map(|change| match *change {
        Change::AddLearner(id) => Edit::AddNodes([(id, 0)].into()),
        Change::AddVoter(id) => Edit::AddVoters([(id, 0)].into()),
        Change::Promote(id) => Edit::AddVoterIds([id].into()),
        Change::Demote(id) => Edit::RemoveVoters([id].into()),
        Change::Remove(id) => {
            Edit::Batch(vec![Edit::RemoveVoters([id].into()), Edit::RemoveNodes([id].into())])
        }
    });
    let current = raft.metrics().borrow_watched().membership_config.clone();
    if current.membership().get_joint_config().len() == 1 {
        propose(raft, &current, Edit::Batch(edits.collect())).await;
    }
}

/// Finishes a change that an earlier leader has begun. openraft leaves that to the application.
pub async fn leave_joint(raft: &Raft) {
    let current = raft.metrics().borrow_watched().membership_config.clone();
    if let [_, new] = &current.membership().get_joint_config()[..] {
        propose(raft, &current, Edit::ReplaceAllVoters(new.clone())).await;
    }
}

/// Gives one of the members a new address. A server that knows no members names itself.
pub async fn readdress(raft: &Raft, random: u64) {
    let current = raft.metrics().borrow_watched().membership_config.clone();
    let members = listed(current.membership());
    let chosen = (random as usize).checked_rem(members.len());
    let id = chosen.map_or(*raft.node_id(), |position| members[position].id);
    propose(raft, &current, Edit::SetNodes([(id, random % 1000)].into())).await;
}

/// Proposes the edit unless the members have changed since `base`. On top of a joint configuration,
/// it could lead to three sets of voters, which a status can't express.
async fn propose(raft: &Raft, base: &StoredMembership, edit: Edit) {
    let is_unchanged = Precondition::LastMembershipLogId { last_membership_log_id: *base.log_id() };
    if let Err(error) = raft.change_membership_if(edit, true, [is_unchanged]).await {
        whitewater::log(format_args!("the change has failed: {error}"));
    }
}
