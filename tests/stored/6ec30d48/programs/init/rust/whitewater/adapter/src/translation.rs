//! Translates between the types of the library and those of Whitewater.

use whitewater::disk::{self, Entry};
use whitewater::{Message, MessageKind, Role, Start, Status};

use crate::raft::{self, Config, Node, Rpc, State};

/// Creates the library's server from the scenario's settings, and from what the disk holds.
pub fn node(start: &Start) -> Node {
    let config = Config {
        id: start.id,
        peers: start.peers(),
        election_timeout: start.election_timeout_min,
        heartbeat_interval: start.heartbeat_interval,
    };
    let log = disk::entries(..).into_iter().map(|entry| (entry.term, entry.data));
    Node::new(config, disk::term(), disk::voted_for(), log.collect())
}

pub fn entries(entries: Vec<raft::Entry>) -> impl Iterator<Item = Entry> {
    entries.into_iter().map(|(term, command)| {
        if command.is_empty() { Entry::noop(term) } else { Entry::command(term, command) }
    })
}

/// Adds to the encoded message what it promises, so that the checks can compare that with the disk.
pub fn message(term: u64, rpc: &Rpc) -> Message {
    use MessageKind::{AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply};
    let new = |kind| Message::new(kind, term, raft::encode(term, rpc));
    match *rpc {
        Rpc::Vote { last_index, last_term } => {
            Message { index: last_index, last_term, ..new(RequestVote) }
        }
        Rpc::VoteReply { granted } => Message { accepted: Some(granted), ..new(RequestVoteReply) },
        Rpc::Append { prev_index, prev_term, commit, ref entries } => {
            let index = prev_index + entries.len() as u64;
            let last_term = entries.last().map_or(prev_term, |entry| entry.0);
            Message {
                index,
                last_term,
                prev_index,
                prev_term,
                commit_index: commit,
                ..new(AppendEntries)
            }
        }
        Rpc::AppendReply { success, index } => {
            Message { accepted: Some(success), index, ..new(AppendEntriesReply) }
        }
    }
}

pub fn status(node: &Node) -> Status {
    Status {
        role: match node.state {
            State::Follower => Role::Follower,
            State::Candidate { .. } => Role::Candidate,
            State::Leader { .. } => Role::Leader,
        },
        leader: node.leader,
        term: node.term,
        commit_index: node.commit,
        applied_index: node.commit,
        next_tick: Some(node.deadline),
        ..Status::default()
    }
}
