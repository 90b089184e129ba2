//! Translates between the library's configurations and Whitewater's lists of members.

use raft::eraftpb::ConfState;
use whitewater::Member;

/// Returns the first configuration, which needs no entry.
pub fn initial(members: &[Member]) -> ConfState {
    let voters = members.iter().filter(|member| member.is_voter());
    let learners = members.iter().filter(|member| !member.is_voter());
    ConfState::from((voters.map(|voter| voter.id), learners.map(|learner| learner.id)))
}

/// Returns the members for a status or a snapshot.
pub fn listed(state: &ConfState) -> Vec<Member> {
    let ConfState { voters, voters_outgoing, learners, .. } = state;
    let mut ids = [&voters[..], voters_outgoing, learners].concat();
    ids.sort_unstable();
    ids.dedup();
    let member = |id| match voters_outgoing[..] {
        [] => Member::new(id, voters.contains(&id)),
        _ => Member::joint(id, voters_outgoing.contains(&id), voters.contains(&id)),
    };
    ids.into_iter().map(member).collect()
}
