//! The state of a server, as the checks see it.

use std::time::Instant;

use crate::abi;
use crate::node::{self, Node};

/// The state of a server. Fill in what you know: a check that lacks its input is skipped, and the
/// output says so.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The server's role.
    pub role: Role,
    /// The server that this one believes to be the leader.
    pub leader: Option<u64>,
    /// Its current term.
    pub term: u64,
    /// Its commit index, exactly as the library has it.
    pub commit_index: u64,
    /// The last entry that it has applied.
    pub applied_index: u64,
    /// The time for the next [`Event::Tick`](crate::Event::Tick). An `AsyncServer` sleeps instead.
    pub next_tick: Option<Instant>,
    /// The server's current configuration. An empty list stands for the initial one.
    pub members: Vec<Member>,
    /// The index of the entry that `members` is from. If this is 0, Whitewater infers it.
    pub members_index: u64,
    /// A leader's match index for each member, in their order, and also for itself.
    pub match_index: Vec<u64>,
    /// Whether a candidate has counted the vote of each member, in their order.
    pub votes_received: Vec<bool>,
    /// The end of a leader's lease. Until then, it serves reads without asking the others.
    pub lease_end: Option<Instant>,
}

/// The part that a server plays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(missing_docs, reason = "these are Raft's own words")]
pub enum Role {
    #[default]
    Unknown,
    Follower,
    PreCandidate,
    Candidate,
    Leader,
    Learner,
}

/// A server in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its ID.
    pub id: u64,
    /// The quorums in which it counts.
    pub suffrage: Suffrage,
}

/// The quorums in which a member counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suffrage {
    /// It has no vote.
    Learner,
    /// It has a vote. In a joint configuration, it is only in the old set.
    Voter,
    /// It is only in the new set of a joint configuration.
    Incoming,
    /// It is in both sets of a joint configuration.
    Both,
}

impl Member {
    /// Returns a member of a configuration that isn't joint.
    pub fn new(id: u64, is_voter: bool) -> Self {
        Self::joint(id, is_voter, false)
    }

    /// Returns a member of a joint configuration.
    pub fn joint(id: u64, is_old_voter: bool, is_new_voter: bool) -> Self {
        let suffrage = match (is_old_voter, is_new_voter) {
            (false, false) => Suffrage::Learner,
            (true, false) => Suffrage::Voter,
            (false, true) => Suffrage::Incoming,
            (true, true) => Suffrage::Both,
        };
        Self { id, suffrage }
    }

    /// Returns true unless it is a learner.
    pub fn is_voter(&self) -> bool {
        self.suffrage != Suffrage::Learner
    }

    pub(crate) fn from_abi(member: &abi::Member) -> Self {
        Self::joint(member.id.into(), member.voter & 1 != 0, member.voter & 2 != 0)
    }

    pub(crate) fn to_abi(self) -> abi::Member {
        abi::Member { id: abi::server(self.id), voter: self.suffrage as u32 }
    }
}

/// Reports a status in the middle of an event. If a leader commits and then steps down in one step,
/// call this in between, or the checks see only a follower. It works during the start, too.
pub fn report(status: &Status) {
    node::with(|node| {
        status.check_lengths(node);
        let mut members = Vec::new();
        let status = status.to_abi(node, &mut members);
        // SAFETY: The arrays have the right lengths, and outlive the call.
        node::act(|h| unsafe { ((*h).report_status)(h, &status) });
    });
}

impl Status {
    /// Ends the run unless each list has one value for each member, as the harness assumes.
    pub(crate) fn check_lengths(&self, node: &Node) {
        let count = if self.members.is_empty() { node.initial_members } else { self.members.len() };
        for (name, length) in
            [("match_index", self.match_index.len()), ("votes_received", self.votes_received.len())]
        {
            if length != 0 && length != count {
                node::misused(&format!(
                    "Status::{name} has {length} values for {count} members; \
                     give one for each member, also for this server"
                ));
            }
        }
    }

    /// Converts the status for the harness. The result points into `self` and into `members`, which
    /// this overwrites.
    pub(crate) fn to_abi(&self, node: &Node, members: &mut Vec<abi::Member>) -> abi::Status {
        members.clear();
        members.extend(self.members.iter().copied().map(Member::to_abi));
        let time = |time: Option<Instant>| time.map_or(0, |time| node.clock.harness_us_at(time));
        abi::Status {
            struct_size: abi::size::<abi::Status>(),
            role: self.role as u32,
            leader: self.leader.map_or(0, abi::server),
            term: self.term,
            commit_index: self.commit_index,
            applied_index: self.applied_index,
            next_tick_us: time(self.next_tick),
            match_index: abi::pointer(&self.match_index),
            votes_received: abi::pointer(&self.votes_received),
            members: abi::pointer(members),
            member_count: members.len() as u32,
            lease_end_us: time(self.lease_end),
            members_index: self.members_index,
        }
    }
}
