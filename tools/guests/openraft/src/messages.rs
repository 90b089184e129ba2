//! Tells the checks what openraft's requests and replies promise.

use std::fmt::Display;

use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderRequest, VoteRequest,
    VoteResponse,
};
use whitewater::{Message, MessageKind as Kind};

use crate::encoding::{Wire, encode, fields, forms};
use crate::types::{LogId, Snapshot, Types, Vote, index_of, term_of, term_of_vote};

pub enum Request {
    Vote(VoteRequest<Types>),
    PreVote(VoteRequest<Types>),
    Append(AppendEntriesRequest<Types>, Option<Place>),
    Snapshot(Vote, Snapshot),
    Transfer(TransferLeaderRequest<Types>),
    /// A follower asks what it must apply before it serves a read.
    Read,
}

/// The position of a request in a pipeline.
pub struct Place {
    pub stream: u64,
    pub number: u64,
}

fields!(Place: stream, number);
forms!(<> Request {
    0 [Self::Vote(request)] request,
    1 [Self::PreVote(request)] request,
    2 [Self::Append(request, place)] request place,
    3 [Self::Snapshot(vote, snapshot)] vote snapshot,
    4 [Self::Transfer(request)] request,
    5 [Self::Read],
});

impl Request {
    pub fn message(&self, to: u64) -> Message {
        let head = match self {
            Self::Vote(rpc) => head(Kind::RequestVote, &rpc.vote, rpc.last_log_id, rpc),
            Self::PreVote(rpc) => head(Kind::PreVote, &rpc.vote, rpc.last_log_id, rpc),
            Self::Append(rpc, _) => {
                let last = rpc.entries.last().map(|entry| entry.log_id);
                Message {
                    prev_index: index_of(rpc.prev_log_id),
                    prev_term: term_of(rpc.prev_log_id),
                    commit_index: index_of(rpc.leader_commit),
                    ..head(Kind::AppendEntries, &rpc.vote, last, rpc)
                }
            }
            Self::Snapshot(vote, snapshot) => {
                head(Kind::InstallSnapshot, vote, snapshot.meta.last_log_id, snapshot)
            }
            // Every voter gets a request for a transfer, but only its target starts an election.
            // The others just release the leader's lease.
            Self::Transfer(rpc) if *rpc.to_node_id() != to => {
                head(Kind::Plain, rpc.from_leader(), None, rpc)
            }
            Self::Transfer(rpc) => head(Kind::TimeoutNow, rpc.from_leader(), None, rpc),
            Self::Read => return plain(self),
        };
        Message { data: encode(self), ..head }
    }
}

pub fn plain(value: &impl Wire) -> Message {
    Message::new(Kind::Plain, 0, encode(value))
}

pub fn vote_reply(kind: Kind, reply: &VoteResponse<Types>) -> Message {
    let head = head(kind, &reply.vote, None, reply);
    Message { data: encode(reply), accepted: Some(reply.vote_granted), ..head }
}

pub fn append_reply(leader: &Vote, reply: &AppendResult<Types>) -> Message {
    let kind = Kind::AppendEntriesReply;
    let head = match reply {
        Ok(matched) => head(kind, leader, *matched, &"Ok"),
        Err(error @ AppendError::HigherVote(vote)) => head(kind, vote, None, error),
        Err(error @ AppendError::Conflict { log_id, .. }) => {
            Message { prev_index: index_of(*log_id), ..head(kind, leader, None, error) }
        }
    };
    Message { data: encode(reply), accepted: Some(reply.is_ok()), ..head }
}

/// Returns the message that answers a snapshot up to `last`. openraft's reply holds only the
/// follower's vote.
pub fn snapshot_reply(leader: &Vote, last: Option<LogId>, reply: &Vote) -> Message {
    let is_accepted = reply == leader;
    let head = head(Kind::InstallSnapshotReply, reply, last.filter(|_| is_accepted), reply);
    Message { data: encode(reply), accepted: Some(is_accepted), ..head }
}

fn head(kind: Kind, vote: &Vote, last: Option<LogId>, text: &dyn Display) -> Message {
    Message {
        index: index_of(last),
        last_term: term_of(last),
        text: whitewater::is_recorded().then(|| text.to_string()),
        ..Message::new(kind, term_of_vote(vote), [])
    }
}
