//! Tells Whitewater the state of a server.

use raft::StateRole;
use whitewater::{Member, Role, Status};

use crate::adapter::Adapter;

/// Returns the status if the server has won an election since its latest Ready.
pub fn of_new_leader(adapter: &Adapter) -> Option<Status> {
    let is_new = adapter.announced.is_candidate_in(adapter.node.raft.term);
    (adapter.leads() && is_new).then(|| of(adapter))
}

pub fn of(adapter: &Adapter) -> Status {
    let Adapter { node, members, .. } = adapter;
    let raft::Status { id, hs, ss, progress, .. } = node.status();
    let mut status = Status {
        role: match ss.raft_state {
            StateRole::Follower if members.contains(&Member::new(id, false)) => Role::Learner,
            StateRole::Follower => Role::Follower,
            StateRole::PreCandidate => Role::PreCandidate,
            StateRole::Candidate => Role::Candidate,
            StateRole::Leader => Role::Leader,
        },
        leader: adapter.leader(),
        term: hs.term,
        commit_index: hs.commit,
        applied_index: adapter.applied,
        next_tick: adapter.next_wake_up(),
        members: members.clone(),
        members_index: node.store().members_index,
        ..Status::default()
    };
    let ids = members.iter().map(|member| member.id);
    if let Some(progress) = progress {
        status.match_index =
            ids.map(|id| progress.get(id).map_or(0, |peer| peer.matched)).collect();
    } else if status.role == Role::Candidate {
        let votes = node.raft.prs().votes();
        status.votes_received = ids.map(|id| votes.get(&id) == Some(&true)).collect();
    }
    status
}
