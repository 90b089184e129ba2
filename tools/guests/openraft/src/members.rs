//! Translates configurations, and changes them.

use openraft::async_runtime::WatchReceiver;
use openraft::{ChangeMembers, Precondition};
use whitewater::disk::{self, EntryKind};
use whitewater::{Change, Member};

use crate::encoding::decode;
use crate::machine::saved_snapshot;
use crate::types::{Address, LogId, Membership, Raft, StoredMembership, index_of, log_id};

type Edit = ChangeMembers<u64, Address>;

/// The members as a status lists them, and the entry that they are from.
#[derive(Clone)]
pub struct Configuration {
    pub entry: Option<LogId>,
    pub members: Vec<Member>,
}

impl Configuration {
    pub fn of(stored: &StoredMembership) -> Self {
        Self { entry: *stored.log_id(), members: listed(stored.membership()) }
    }
}

pub fn initial(members: &[Member]) -> Membership {
    let voters = members.iter().filter(|member| member.is_voter()).map(|member| member.id);
    Membership::new_with_defaults(vec![voters.collect()], members.iter().map(|member| member.id))
}

fn listed(members: &Membership) -> Vec<Member> {
    let sets = members.get_joint_config();
    let is_in = |set: usize, id| sets.get(set).is_some_and(|voters| voters.contains(id));
    members.nodes().map(|(id, _)| Member::joint(*id, is_in(0, id), is_in(1, id))).collect()
}

/// Returns the latest configuration on the disk.
pub fn saved() -> Configuration {
    let snapshot = saved_snapshot().map(|snapshot| snapshot.meta).unwrap_or_default();
    let first = disk::first_index().max(index_of(snapshot.last_log_id) + 1);
    let in_log = disk::with_entries(first.., |entries| {
        let offset = entries.iter().rposition(|entry| entry.kind == EntryKind::Configuration)?;
        let id = log_id(entries[offset].term, first + offset as u64);
        Some(StoredMembership::new(Some(id), decode(&entries[offset].data)))
    });
    Configuration::of(&in_log.unwrap_or(snapshot.last_membership))
}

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

/// Gives one of the members a new address.
pub async fn readdress(raft: &Raft, random: u64) {
    let current = raft.metrics().borrow_watched().membership_config.clone();
    let members = listed(current.membership());
    if let Some(chosen) = (random as usize).checked_rem(members.len()) {
        propose(raft, &current, Edit::SetNodes([(members[chosen].id, random % 1000)].into())).await;
    }
}

/// Proposes the edit unless the members have changed since `base`. On top of a joint configuration,
/// it could lead to three sets of voters, which a status can't express.
async fn propose(raft: &Raft, base: &StoredMembership, edit: Edit) {
    let is_unchanged = Precondition::LastMembershipLogId { last_membership_log_id: *base.log_id() };
    if let Err(error) = raft.change_membership_if(edit, true, [is_unchanged]).await {
        whitewater::log(format_args!("the change has failed: {error}"));
    }
}
