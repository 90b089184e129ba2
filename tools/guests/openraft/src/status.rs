//! Works out the status of a server from openraft's metrics, and from what it saves and sends.
//!
//! The metrics alone don't fit the server's actions. The library publishes them once per round of
//! its main loop, so n1 may win an election, save that, and send entries while they still show a
//! candidate. They can also be ahead: while n2 installs a snapshot, it accepts further entries and
//! terms, but queues their saves. So the status follows the calls that the library has made, and
//! takes from the metrics what belongs to the same vote or the same log.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;
use std::time::Instant;

use openraft::ServerState;
use openraft::async_runtime::WatchReceiver;
use whitewater::disk::{self, Save, SaveId};
use whitewater::sync::watch;
use whitewater::{Role, Status};

use crate::configuration::Configuration;
use crate::facts::{Facts, require};
use crate::messages::Request;
use crate::options::Options;
use crate::runtime::Kit;
use crate::saved::{saved_members, value_of};
use crate::types::{
    LogId, Metrics, Snapshot, SnapshotMeta, Types, Vote, index_of, term_of, term_of_vote,
};

pub struct Observer {
    id: u64,
    pub options: Options,
    pub facts: Facts,
    raft: OnceCell<Raft>,
    metrics: OnceCell<Kit<watch::Receiver<Metrics>>>,
    /// The vote that the library has saved last.
    pub vote: Cell<Vote>,
    /// True if `vote` was saved since the last restart. If it names this server, the server is then
    /// a candidate or a leader.
    has_voted: Cell<bool>,
    /// The time at which the server last asked for pre-votes since it saved `vote`. The metrics
    /// have no role for a pre-candidate.
    pre_voted_at: Cell<Option<Instant>>,
    /// The vote under which the server last began to transfer its leadership. While `vote` equals
    /// this, the server has no lease.
    transferred: Cell<Option<Vote>>,
    commit_index: Cell<u64>,
    saved_members: RefCell<Configuration>,
}

pub type Raft = openraft::Raft<Types, Machine>;

/// The state machine, which machine.rs implements. It and the observer name each other's types.
#[derive(Clone)]
pub struct Machine {
    pub applied: SnapshotMeta,
    /// The latest snapshot that is complete.
    pub current: Rc<RefCell<Option<Snapshot>>>,
    pub observer: Rc<Observer>,
}

impl Observer {
    pub fn new(id: u64, options: Options) -> Self {
        Self {
            id,
            options,
            facts: Facts::default(),
            raft: OnceCell::new(),
            metrics: OnceCell::new(),
            vote: value_of("vote").unwrap_or(Vote::new(0, id)).into(),
            has_voted: false.into(),
            pre_voted_at: None.into(),
            transferred: None.into(),
            commit_index: 0.into(),
            saved_members: saved_members().into(),
        }
    }

    /// Begins to follow the library's metrics. Call it once the library has started.
    pub fn watch(&self, raft: &Raft) {
        self.metrics.get_or_init(|| raft.metrics());
        self.raft.get_or_init(|| raft.clone());
    }

    pub fn raft(&self) -> &Raft {
        self.raft.get().expect("it is running")
    }

    /// Returns the latest metrics. The library blocks while they are borrowed.
    pub fn metrics(&self) -> watch::Ref<'_, Metrics> {
        self.metrics.get().expect("it is running").borrow_watched()
    }

    pub fn last_log(&self) -> Option<LogId> {
        self.raft().data_metrics().borrow_watched().last_log
    }

    /// Checks that the library had a reason to stop, or to drop a responder.
    pub fn check_stop(&self) {
        match &self.metrics().running_state {
            _ if self.facts.may_stop.get() => {}
            Ok(()) => require(false, "a call is dropped while the library runs"),
            Err(error) => whitewater::fail(error),
        }
    }

    /// Returns false while the library recovers its state from the disk.
    pub fn is_running(&self) -> bool {
        self.metrics.get().is_some()
    }

    /// Notes a vote that the library saves. Reports the old status first, because one turn of a
    /// task may commit as a leader and then step down.
    pub fn saves_vote(&self, vote: Vote) {
        whitewater::report(&self.status());
        self.vote.set(vote);
        self.has_voted.set(true);
        self.pre_voted_at.set(None);
    }

    /// Begins a save that may change the members. Reports the status first, so that the checks
    /// judge earlier commits by the old members.
    pub fn saves_members(&self, save: Save) -> SaveId {
        whitewater::report(&self.status());
        let save = save.begin();
        self.saved_members.replace(saved_members());
        save
    }

    pub fn commits(&self, last: Option<LogId>) {
        self.commit_index.set(self.commit_index.get().max(index_of(last)));
    }

    pub fn applies(&self, last: Option<LogId>) {
        self.commits(last);
        self.facts.applied.set(last);
    }

    pub fn sends(&self, request: &Request) {
        match request {
            Request::Append(rpc, _) => self.commits(rpc.leader_commit),
            Request::PreVote(rpc) if rpc.vote.leader_id.round > self.vote.get().leader_id.round => {
                self.pre_voted_at.set(Some(Instant::now()));
            }
            Request::Transfer(rpc) if *rpc.from_leader() == self.vote.get() => {
                self.transferred.set(Some(self.vote.get()));
            }
            _ => {}
        }
    }

    pub fn status(&self) -> Status {
        let metrics = &*self.metrics();
        self.facts.check(metrics, self.vote.get());
        let committed = metrics.local_committed;
        if index_of(committed) > self.commit_index.get() && is_saved(committed) {
            self.commits(committed);
        }
        let (vote, saved_members) = (self.vote.get(), self.saved_members.borrow());
        let differs = *metrics.membership_config.log_id() != saved_members.entry;
        let Configuration { entry, members } = if differs && self.describes_log() {
            Configuration::of(&metrics.membership_config)
        } else {
            saved_members.clone()
        };
        let mut status = Status {
            term: term_of_vote(&vote),
            commit_index: self.commit_index.get(),
            applied_index: index_of(self.facts.applied.get()),
            members,
            members_index: index_of(entry),
            ..Status::default()
        };
        let is_voter =
            status.members.iter().any(|member| member.id == self.id && member.is_voter());
        let following = if is_voter { Role::Follower } else { Role::Learner };
        status.role = self.own_role(metrics).unwrap_or(following);
        status.leader = Some(vote.leader_id.candidate)
            .filter(|&id| vote.committed && (id != self.id || status.role == Role::Leader));
        if status.role == Role::Leader {
            let is_same_round = metrics.current_term == vote.leader_id.round;
            let progress = metrics.replication.as_ref().filter(|_| is_same_round);
            let matched = |id| index_of(progress.and_then(|matches| *matches.get(&id)?));
            status.match_index = status.members.iter().map(|member| matched(member.id)).collect();
            status.lease_end = self.lease_end(metrics);
        }
        status
    }

    /// Returns `Leader`, `Candidate`, or `PreCandidate`, or `None` if the server only follows.
    fn own_role(&self, metrics: &Metrics) -> Option<Role> {
        let vote = self.vote.get();
        // A removed leader steps down without a save.
        let has_given_up = metrics.vote == vote
            && matches!(metrics.state, ServerState::Follower | ServerState::Learner);
        // A restarted leader that resumes its term, as in earlier versions of openraft, hasn't
        // saved a new vote. The checks must still see it as a leader.
        let is_active = self.has_voted.get() || metrics.state == ServerState::Leader;
        let is_own = is_active && vote.leader_id.candidate == self.id && !has_given_up;
        if is_own {
            return Some(if vote.committed { Role::Leader } else { Role::Candidate });
        }
        let heard_at = metrics.last_leader_contact.map(|time| time.into_inner());
        (self.pre_voted_at.get() > heard_at).then_some(Role::PreCandidate)
    }

    /// Returns true if the metrics are neither behind the log on the disk, nor ahead of it.
    fn describes_log(&self) -> bool {
        let last = self.last_log();
        index_of(last) == disk::last_index()
            && is_saved(last)
            && index_of(last) >= index_of(self.saved_members.borrow().entry)
    }

    /// Returns the end of the leader's lease. Returns `None` before its first commit in this term,
    /// because its reads wait for that, and once it has begun a transfer.
    fn lease_end(&self, metrics: &Metrics) -> Option<Instant> {
        let (lease, vote) = (self.options.lease?, self.vote.get());
        let serves_reads = term_of(metrics.local_committed) == term_of_vote(&vote)
            && self.transferred.get() != Some(vote);
        Some(metrics.last_quorum_acked.filter(|_| serves_reads)?.into_inner() + lease)
    }
}

fn is_saved(id: Option<LogId>) -> bool {
    disk::term_at(index_of(id)) == Some(term_of(id))
}
