//! Checks the limits of the library's `Config` against what its Readies hand out.

use std::collections::BTreeMap;

use protobuf::Message as _;
use raft::eraftpb::{Entry, Message, MessageType::MsgAppend};
use raft::{Config, NO_LIMIT, RawNode, Ready, StateRole};
use whitewater::disk;

use crate::promises::require;
use crate::store::Store;

pub struct Limits {
    pub applying_bytes: u64,
    pub uncommitted_bytes: u64,
    message_bytes: u64,
    inflight: usize,
    /// By term and follower, the number of appends that may follow without any news of it.
    windows: BTreeMap<(u64, u64), usize>,
}

impl Limits {
    pub fn new(config: &Config) -> Self {
        Self {
            applying_bytes: config.max_committed_size_per_ready,
            uncommitted_bytes: config.max_uncommitted_size,
            // `batch_append` joins messages whatever their size.
            message_bytes: if config.batch_append { NO_LIMIT } else { config.max_size_per_msg },
            inflight: config.max_inflight_msgs,
            windows: BTreeMap::new(),
        }
    }

    pub fn check_message(&mut self, message: &Message) {
        if has_entries(message) {
            require(fit(&message.entries, self.message_bytes), "max_size_per_msg is exceeded");
            let window = self.windows.entry((message.term, message.to)).or_insert(self.inflight);
            require(*window > 0, "max_inflight_msgs is exceeded");
            *window = window.saturating_sub(1);
        }
    }

    /// Allows a full window after the appends that wait for a Ready. Any message of a follower, and
    /// any report about it, may have emptied its window.
    pub fn reopen_window(&mut self, node: &RawNode<Store>, to: u64) {
        let waiting = node.raft.msgs.iter().filter(|it| it.to == to && has_entries(it)).count();
        self.windows.insert((node.raft.term, to), self.inflight + waiting);
    }

    /// Checks a leader's new entries together with the uncommitted ones of its earlier Readies. If
    /// there are none, a proposal may have any size. Call it before the Ready is saved.
    pub fn check_uncommitted(&self, node: &RawNode<Store>, ready: &Ready) {
        let raft = &node.raft;
        let added: usize = ready.entries().iter().map(|entry| entry.data.len()).sum();
        if raft.state == StateRole::Leader && added > 0 && self.uncommitted_bytes != NO_LIMIT {
            let earlier: usize = disk::with_entries(raft.raft_log.committed + 1.., |entries| {
                entries.iter().filter(|it| it.term == raft.term).map(|it| it.data.len()).sum()
            });
            let is_within = earlier == 0 || (earlier + added) as u64 <= self.uncommitted_bytes;
            require(is_within, "max_uncommitted_size is exceeded");
        }
    }
}

fn has_entries(message: &Message) -> bool {
    message.msg_type == MsgAppend && !message.entries.is_empty()
}

/// Returns true if the entries have at most this size. A single one always fits.
pub fn fit(entries: &[Entry], bytes: u64) -> bool {
    entries.len() < 2 || entries.iter().map(|it| u64::from(it.compute_size())).sum::<u64>() <= bytes
}
