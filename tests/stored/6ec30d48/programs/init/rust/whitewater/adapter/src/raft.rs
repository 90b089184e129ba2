//! A small Raft that stands for your library: elections and replication, as in Figure 2 of the Raft
//! paper. It knows nothing of Whitewater, and returns what to save, send, and apply.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, RandomState};
use std::time::{Duration, Instant};

/// A term and a command. A new leader's first entry has an empty command.
pub type Entry = (u64, Vec<u8>);

pub enum Rpc {
    Vote {
        last_index: u64,
        last_term: u64,
    },
    VoteReply {
        granted: bool,
    },
    Append {
        prev_index: u64,
        prev_term: u64,
        commit: u64,
        entries: Vec<Entry>,
    },
    /// The reply to an append. After a rejection, `index` is the entry after which the leader
    /// should go on.
    AppendReply {
        success: bool,
        index: u64,
    },
}

/// Work for the caller. Each save must be durable before the next output is done.
pub enum Output {
    SaveVote { term: u64, voted_for: Option<u64> },
    SaveEntries { first_index: u64, entries: Vec<Entry> },
    Send { to: u64, term: u64, rpc: Rpc },
    Apply { index: u64, command: Vec<u8> },
}

pub enum State {
    Follower,
    Candidate { votes: HashSet<u64> },
    Leader { peers: HashMap<u64, Progress> },
}

pub struct Progress {
    next: u64,
    pub matched: u64,
}

pub struct Config {
    pub id: u64,
    pub peers: Vec<u64>,
    pub election_timeout: Duration,
    pub heartbeat_interval: Duration,
}

pub struct Node {
    pub config: Config,
    pub state: State,
    pub term: u64,
    pub leader: Option<u64>,
    pub commit: u64,
    /// The time at which to call `tick`.
    pub deadline: Instant,
    pub outputs: Vec<Output>,
    voted_for: Option<u64>,
    log: Vec<Entry>,
}

impl Node {
    pub fn new(config: Config, term: u64, voted_for: Option<u64>, log: Vec<Entry>) -> Self {
        let (state, deadline, outputs) = (State::Follower, Instant::now(), Vec::new());
        let mut node = Self {
            config,
            state,
            term,
            leader: None,
            commit: 0,
            deadline,
            outputs,
            voted_for,
            log,
        };
        node.restart_election_timer();
        node
    }

    pub fn tick(&mut self) {
        if let State::Leader { .. } = self.state {
            return self.replicate();
        }
        self.restart_election_timer();
        (self.state, self.leader) = (State::Candidate { votes: HashSet::new() }, None);
        self.save_vote(self.term + 1, Some(self.config.id));
        let (last_term, last_index) = self.last_entry();
        for peer in self.config.peers.clone() {
            self.send(peer, Rpc::Vote { last_index, last_term });
        }
        self.count_vote(self.config.id);
    }

    /// Returns the index of the new entry, or `None` if this server doesn't lead.
    pub fn propose(&mut self, command: Vec<u8>) -> Option<u64> {
        let State::Leader { .. } = self.state else { return None };
        self.save_entries(self.last_index() + 1, vec![(self.term, command)]);
        self.replicate();
        self.advance_commit_index();
        Some(self.last_index())
    }

    pub fn receive(&mut self, from: u64, term: u64, rpc: Rpc) {
        if term > self.term {
            if let State::Leader { .. } = self.state {
                self.restart_election_timer();
            }
            (self.state, self.leader) = (State::Follower, None);
            self.save_vote(term, None);
        }
        let is_current = term == self.term;
        match rpc {
            Rpc::Vote { last_index, last_term } => {
                let is_free = self.voted_for.is_none_or(|id| id == from);
                let granted = is_current && is_free && (last_term, last_index) >= self.last_entry();
                if granted {
                    self.save_vote(term, Some(from));
                    self.restart_election_timer();
                }
                self.send(from, Rpc::VoteReply { granted });
            }
            Rpc::Append { prev_index, prev_term, commit, entries } => {
                if is_current {
                    (self.state, self.leader) = (State::Follower, Some(from));
                    self.restart_election_timer();
                }
                let success = is_current && self.term_at(prev_index) == Some(prev_term);
                let index = if success { self.accept(prev_index, entries) } else { self.commit };
                self.commit_up_to(commit.min(index));
                self.send(from, Rpc::AppendReply { success, index });
            }
            Rpc::VoteReply { granted: true } if is_current => self.count_vote(from),
            Rpc::AppendReply { success, index } if is_current => self.track(from, success, index),
            _ => {}
        }
    }

    pub fn last_index(&self) -> u64 {
        self.log.len() as u64
    }

    fn last_entry(&self) -> (u64, u64) {
        (self.log.last().map_or(0, |entry| entry.0), self.last_index())
    }

    fn term_at(&self, index: u64) -> Option<u64> {
        if index == 0 { Some(0) } else { self.log.get(index as usize - 1).map(|entry| entry.0) }
    }

    fn restart_election_timer(&mut self) {
        let random = RandomState::new().hash_one(()) as u32 % 1000;
        self.deadline = Instant::now() + self.config.election_timeout * (1000 + random) / 1000;
    }

    fn count_vote(&mut self, voter: u64) {
        let State::Candidate { votes } = &mut self.state else { return };
        votes.insert(voter);
        if 2 * votes.len() > self.config.peers.len() + 1 {
            let next = self.last_index() + 1;
            let peers = self.config.peers.iter().map(|&id| (id, Progress { next, matched: 0 }));
            self.state = State::Leader { peers: peers.collect() };
            self.leader = Some(self.config.id);
            self.propose(Vec::new()); // a leader may only commit entries of its own term
        }
    }

    fn replicate(&mut self) {
        self.deadline = Instant::now() + self.config.heartbeat_interval;
        for peer in self.config.peers.clone() {
            self.send_entries(peer);
        }
    }

    fn send_entries(&mut self, peer: u64) {
        let State::Leader { peers } = &mut self.state else { return };
        let next = &mut peers.get_mut(&peer).expect("it is a member").next;
        let prev_index = *next - 1;
        let entries = self.log[prev_index as usize..].to_vec();
        *next += entries.len() as u64;
        let prev_term = self.term_at(prev_index).expect("the log is that long");
        self.send(peer, Rpc::Append { prev_index, prev_term, commit: self.commit, entries });
    }

    /// Returns the index up to which the log now matches the leader's.
    fn accept(&mut self, prev_index: u64, mut entries: Vec<Entry>) -> u64 {
        let last = prev_index + entries.len() as u64;
        let is_new = |(index, entry): (u64, &Entry)| self.term_at(index) != Some(entry.0);
        if let Some(known) = (prev_index + 1..).zip(&entries).position(is_new) {
            self.save_entries(prev_index + 1 + known as u64, entries.split_off(known));
        }
        last
    }

    fn track(&mut self, peer: u64, success: bool, index: u64) {
        let State::Leader { peers } = &mut self.state else { return };
        let progress = peers.get_mut(&peer).expect("it is a member");
        if success {
            progress.matched = progress.matched.max(index);
            self.advance_commit_index();
        } else {
            progress.next = progress.matched.max(index) + 1;
            self.send_entries(peer);
        }
    }

    fn advance_commit_index(&mut self) {
        let State::Leader { peers } = &self.state else { return };
        let mut matched: Vec<_> = peers.values().map(|peer| peer.matched).collect();
        matched.push(self.last_index());
        matched.sort();
        let index = matched[(matched.len() - 1) / 2];
        if self.term_at(index) == Some(self.term) {
            self.commit_up_to(index);
        }
    }

    fn commit_up_to(&mut self, commit: u64) {
        for index in self.commit + 1..=commit {
            self.commit = index;
            let command = self.log[index as usize - 1].1.clone();
            if !command.is_empty() {
                self.outputs.push(Output::Apply { index, command });
            }
        }
    }

    fn save_vote(&mut self, term: u64, voted_for: Option<u64>) {
        (self.term, self.voted_for) = (term, voted_for);
        self.outputs.push(Output::SaveVote { term, voted_for });
    }

    fn save_entries(&mut self, first_index: u64, entries: Vec<Entry>) {
        self.log.truncate(first_index as usize - 1);
        self.log.extend_from_slice(&entries);
        self.outputs.push(Output::SaveEntries { first_index, entries });
    }

    fn send(&mut self, to: u64, rpc: Rpc) {
        self.outputs.push(Output::Send { to, term: self.term, rpc });
    }
}

pub fn encode(term: u64, rpc: &Rpc) -> Vec<u8> {
    let (numbers, entries): ([u64; 5], &[Entry]) = match *rpc {
        Rpc::Vote { last_index, last_term } => ([term, 0, last_index, last_term, 0], &[]),
        Rpc::VoteReply { granted } => ([term, 1, granted.into(), 0, 0], &[]),
        Rpc::Append { prev_index, prev_term, commit, ref entries } => {
            ([term, 2, prev_index, prev_term, commit], entries)
        }
        Rpc::AppendReply { success, index } => ([term, 3, success.into(), index, 0], &[]),
    };
    let mut data = numbers.map(u64::to_le_bytes).concat();
    for (term, command) in entries {
        data.extend([*term, command.len() as u64].map(u64::to_le_bytes).concat());
        data.extend(command);
    }
    data
}

pub fn decode(mut data: &[u8]) -> (u64, Rpc) {
    let [term, kind, a, b, commit] = take_numbers(&mut data);
    let mut entries = Vec::new();
    while !data.is_empty() {
        let [term, size] = take_numbers(&mut data);
        entries.push((term, data[..size as usize].to_vec()));
        data = &data[size as usize..];
    }
    let rpc = match kind {
        0 => Rpc::Vote { last_index: a, last_term: b },
        1 => Rpc::VoteReply { granted: a == 1 },
        2 => Rpc::Append { prev_index: a, prev_term: b, commit, entries },
        _ => Rpc::AppendReply { success: a == 1, index: b },
    };
    (term, rpc)
}

fn take_numbers<const N: usize>(data: &mut &[u8]) -> [u64; N] {
    std::array::from_fn(|_| {
        let (number, rest) = data.split_first_chunk().expect("messages arrive whole");
        *data = rest;
        u64::from_le_bytes(*number)
    })
}
