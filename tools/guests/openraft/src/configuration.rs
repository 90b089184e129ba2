//! Translates between openraft's memberships and Whitewater's lists of members.

use std::collections::BTreeMap;

use whitewater::Member;

use crate::types::{Address, LogId, Membership, StoredMembership};

pub type Addresses = BTreeMap<u64, Address>;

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

pub fn addresses(members: &Membership) -> Addresses {
    members.nodes().map(|(&id, &address)| (id, address)).collect()
}

pub fn listed(members: &Membership) -> Vec<Member> {
    let sets = members.get_joint_config();
    let is_in = |set: usize, id| sets.get(set).is_some_and(|voters| voters.contains(id));
    members.nodes().map(|(id, _)| Member::joint(*id, is_in(0, id), is_in(1, id))).collect()
}
