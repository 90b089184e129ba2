//! Sends and receives the library's messages, and tells it which ones seem to be lost.
//!
//! The simulated network has no connections that could break, so only a timeout can reveal a loss.

use std::collections::BTreeMap;
use std::time::Instant;

use protobuf::Message as _;
use raft::SnapshotStatus;
use raft::eraftpb::{Message, MessageType::*};
use whitewater::MessageKind;

use crate::adapter::{Adapter, Deadlines, SendReport};
use crate::promises::require;

impl Adapter {
    pub fn send(&mut self, messages: Vec<Message>) {
        for message in &messages {
            // Whitewater would deliver such a message, but a real transport would drop it.
            require(message.to != self.node.raft.id, "a Ready has a message to its own server");
            self.limits.check_message(message);
            whitewater::send(message.to, labelled(message));
            let deadline = || self.now + self.settings.election_timeout;
            let Deadlines { answers, receipts, .. } = &mut self.deadlines;
            match (message.msg_type, self.settings.reports_losses) {
                (MsgHeartbeat, true) => _ = answers.entry(message.to).or_insert_with(deadline),
                (MsgSnapshot, true) => _ = receipts.insert(message.to, deadline()),
                (MsgSnapshot, false) => _ = receipts.insert(message.to, self.now),
                _ => {}
            }
        }
    }

    pub fn receive(&mut self, from: u64, data: Vec<u8>) {
        self.deadlines.answers.remove(&from);
        self.limits.reopen_window(&self.node, from);
        if data.is_empty() {
            self.deadlines.receipts.remove(&from);
            return self.report(from, SendReport::Snapshot(SnapshotStatus::Finish));
        }
        let message = Message::parse_from_carllerche_bytes(&data.into()).expect("it is intact");
        if message.msg_type == MsgSnapshot && self.settings.reports_losses {
            let text = Some("the snapshot has arrived".into());
            let kind = MessageKind::Plain;
            whitewater::send(from, whitewater::Message { kind, text, ..Default::default() });
        }
        // A wrong rejection would look like a lost message, which Raft survives.
        match (message.msg_type, self.node.step(message)) {
            (_, Ok(())) => {}
            (MsgPropose, Err(_)) => self.check_dropped_proposal(),
            (_, Err(_)) => {
                let is_member = self.node.raft.prs().get(from).is_some();
                require(!is_member, "step rejects a message from a member");
            }
        }
    }

    /// Acts on the deadlines that have passed. A transport that notices no losses takes each
    /// snapshot for delivered. If it was lost, the follower rejects the next append.
    pub fn report_deliveries(&mut self) {
        while let Some(id) = take_overdue(&mut self.deadlines.answers, self.now) {
            self.report(id, SendReport::Unreachable);
        }
        while let Some(id) = take_overdue(&mut self.deadlines.receipts, self.now) {
            let is_lost = self.settings.reports_losses;
            let status = if is_lost { SnapshotStatus::Failure } else { SnapshotStatus::Finish };
            self.report(id, SendReport::Snapshot(status));
        }
        while self.deadlines.late_reports.front().is_some_and(|late| late.0 <= self.now) {
            let (_, id, report) = self.deadlines.late_reports.pop_front().expect("one is due");
            self.report_now(id, report);
        }
    }

    /// Tells the library how a send has ended. By the time of a late report, the server may have
    /// answered, or may be waiting for another snapshot.
    fn report(&mut self, id: u64, report: SendReport) {
        if !self.settings.reports_late {
            return self.report_now(id, report);
        }
        let due = self.now + self.settings.election_timeout;
        self.deadlines.late_reports.push_back((due, id, report));
    }

    fn report_now(&mut self, id: u64, report: SendReport) {
        self.limits.reopen_window(&self.node, id);
        match report {
            SendReport::Unreachable => self.node.report_unreachable(id),
            SendReport::Snapshot(status) => self.node.report_snapshot(id, status),
        }
    }
}

fn take_overdue(deadlines: &mut BTreeMap<u64, Instant>, now: Instant) -> Option<u64> {
    let (&id, _) = deadlines.iter().find(|(_, deadline)| **deadline <= now)?;
    deadlines.remove(&id);
    Some(id)
}

/// Encodes a message, and fills in the fields for the checks.
fn labelled(message: &Message) -> whitewater::Message {
    let named = (message.index, message.log_term);
    let ((prev_index, prev_term), (index, last_term)) = match message.msg_type {
        MsgAppend => (named, message.entries.last().map_or(named, |last| (last.index, last.term))),
        MsgAppendResponse if message.reject => (named, (message.reject_hint, 0)),
        MsgSnapshot => {
            let metadata = message.get_snapshot().get_metadata();
            ((0, 0), (metadata.index, metadata.term))
        }
        _ => ((0, 0), named),
    };
    let data = message.write_to_bytes().expect("it has no required field");
    whitewater::Message {
        accepted: Some(!message.reject),
        index,
        last_term,
        prev_index,
        prev_term,
        commit_index: message.commit,
        text: whitewater::is_recorded().then(|| text_of(message)),
        ..whitewater::Message::new(kind_of(message), message.term, data)
    }
}

/// Returns the kind of a message for the checks. A heartbeat counts as an append without entries.
fn kind_of(message: &Message) -> MessageKind {
    match message.msg_type {
        MsgRequestVote => MessageKind::RequestVote,
        MsgRequestVoteResponse => MessageKind::RequestVoteReply,
        MsgRequestPreVote => MessageKind::PreVote,
        MsgRequestPreVoteResponse => MessageKind::PreVoteReply,
        MsgAppend | MsgHeartbeat => MessageKind::AppendEntries,
        MsgAppendResponse | MsgHeartbeatResponse => MessageKind::AppendEntriesReply,
        MsgSnapshot => MessageKind::InstallSnapshot,
        MsgTimeoutNow => MessageKind::TimeoutNow,
        MsgPropose | MsgTransferLeader | MsgReadIndex | MsgReadIndexResp => MessageKind::Plain,
        _ => MessageKind::Other,
    }
}

/// Prints a message without the bytes of its commands and its snapshot.
fn text_of(message: &Message) -> String {
    let mut short = Message { from: 0, to: 0, ..message.clone() };
    if let Some(snapshot) = short.snapshot.as_mut() {
        snapshot.clear_data();
    }
    let entries = short.take_entries();
    let range = entries.first().zip(entries.last()).filter(|_| message.msg_type == MsgAppend);
    let range = range.map(|(first, last)| format!(" entries: {}..{}", first.index, last.index));
    format!("{short:?}{}", range.unwrap_or_default()).replace("msg_type: ", "")
}
