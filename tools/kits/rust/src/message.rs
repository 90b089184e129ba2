//! Messages between servers, and the bytes by which async servers tell requests from replies.

use crate::disk::SaveId;
use crate::{abi, node};

/// The kind of a message, from which the checks know what its sender must have saved before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(missing_docs, reason = "most are Raft's own words")]
pub enum MessageKind {
    /// An unknown kind, so the checks assume that it may be a vote or an acknowledgement.
    #[default]
    Other,
    RequestVote,
    RequestVoteReply,
    PreVote,
    PreVoteReply,
    /// It has entries, or is a heartbeat.
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    TimeoutNow,
    /// It promises nothing, such as a forwarded request.
    Plain,
    /// A follower asks for the entries after its own entry `index`.
    Fetch,
}

/// Data for another server. Only `data` arrives. The checks, reports, and faults use the rest.
///
/// ```
/// use whitewater::{Message, MessageKind};
///
/// fn grant_vote(candidate: u64, term: u64, data: Vec<u8>) {
///     let reply = Message::new(MessageKind::RequestVoteReply, term, data);
///     whitewater::send(candidate, Message { accepted: Some(true), ..reply });
/// }
/// ```
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// The kind of message, in Raft's terms.
    pub kind: MessageKind,
    /// The bytes that the other server gets.
    pub data: Vec<u8>,
    /// The sender's term.
    pub term: u64,
    /// Whether a reply grants the vote, or accepts the entries.
    pub accepted: Option<bool>,
    /// The last entry that it carries, a candidate's last entry, or the match index that a reply
    /// accepts. It is 0 if there is none.
    pub index: u64,
    /// The term of the entry at `index`.
    pub last_term: u64,
    /// The entry before the new ones, or the conflict that a rejection names.
    pub prev_index: u64,
    /// The term of the entry at `prev_index`.
    pub prev_term: u64,
    /// The commit index that it carries.
    pub commit_index: u64,
    /// A save that must be durable before the message leaves.
    pub after_save: Option<SaveId>,
    /// The message in your library's words. Nobody reads it unless
    /// [`is_recorded`](crate::is_recorded).
    pub text: Option<String>,
    /// The bytes of a snapshot that a chunk holds. In a reply, it goes from the offset of the chunk
    /// to the end of what the follower has.
    pub chunk: std::ops::Range<u64>,
    /// The size of the snapshot that a chunk belongs to.
    pub snapshot_size: u64,
}

/// Whether a message is new, or repeats one that the server has sent before.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Transmission {
    First,
    Repeat,
}

impl Message {
    /// Returns a message with this kind, term, and data. Its other fields have their defaults.
    pub fn new(kind: MessageKind, term: u64, data: impl Into<Vec<u8>>) -> Self {
        Self { kind, term, data: data.into(), ..Self::default() }
    }

    /// Passes the message to the harness, with its data exactly as it is.
    pub(crate) fn transmit(&self, to: u64, transmission: Transmission) {
        let text = self.text.as_deref().map(abi::text);
        let message = abi::Message {
            struct_size: abi::size::<abi::Message>(),
            to: abi::server(to),
            kind: self.kind as u32,
            accepted: self.accepted.map_or(0, |is_accepted| if is_accepted { 1 } else { 2 }),
            data: abi::Bytes::of(&self.data),
            term: self.term,
            index: self.index,
            after_save: self.after_save.map_or(0, |save| save.0),
            text: text.as_ref().map_or(std::ptr::null(), |text| text.as_ptr()),
            last_term: self.last_term,
            prev_index: self.prev_index,
            prev_term: self.prev_term,
            commit_index: self.commit_index,
            chunk_offset: self.chunk.start,
            chunk_end: self.chunk.end,
            snapshot_size: self.snapshot_size,
            is_retransmission: (transmission == Transmission::Repeat).into(),
            stream: 0,
            stream_action: 0,
        };
        let size = self.data.len() + self.text.as_ref().map_or(0, String::len);
        // SAFETY: The data and the text outlive the call.
        node::with(|node| node.act_on(0, size, |h| unsafe { ((*h).send)(h, &message) }));
    }
}

/// Sends a message to another server. It may be lost or late. It may also arrive twice or out of
/// order, unless the Raft needs [ordered links](crate::Needs::ORDERED_LINKS).
pub fn send(to: u64, message: Message) {
    send_one_way(to, message, Transmission::First);
}

/// Repeats a message that this start of the server has passed to [`send`], as a transport does
/// after a loss. Whitewater verifies that it is a repeat, and applies its checks only to the
/// original.
pub fn retransmit(to: u64, message: Message) {
    send_one_way(to, message, Transmission::Repeat);
}

fn send_one_way(to: u64, mut message: Message, transmission: Transmission) {
    if node::with(|node| node.is_async.get()) {
        message.data.push(ONE_WAY);
    }
    message.transmit(to, transmission);
}

/// A handle for answering a request from [`call`](crate::call). If you drop it, the caller gets no
/// reply.
#[derive(Debug)]
pub struct Reply {
    pub(crate) to: u64,
    pub(crate) id: CallId,
}

impl Reply {
    /// Sends the reply.
    pub fn send(self, mut message: Message) {
        self.id.append(&mut message.data, REPLY);
        message.transmit(self.to, Transmission::First);
    }
}

// The last byte of an async server's message. A request and a reply have a `CallId` before it.
pub(crate) const ONE_WAY: u8 = 0;
pub(crate) const REQUEST: u8 = 1;
const REPLY: u8 = 2;

/// The ID that a request and its reply carry at the end of their data.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CallId {
    /// The caller's incarnation. n1 sends call 1, restarts, and sends another call 1. The late
    /// reply to the first must not complete the second.
    pub incarnation: u64,
    pub number: u64,
}

impl CallId {
    pub fn append(self, data: &mut Vec<u8>, mark: u8) {
        data.reserve_exact(2 * size_of::<u64>() + 1);
        data.extend(self.number.to_le_bytes());
        data.extend(self.incarnation.to_le_bytes());
        data.push(mark);
    }

    /// Takes the ID from the end of data whose mark has been removed already.
    pub fn remove(data: &mut Vec<u8>) -> Option<Self> {
        let mut pop = || {
            let number = u64::from_le_bytes(*data.last_chunk()?);
            data.truncate(data.len() - size_of::<u64>());
            Some(number)
        };
        Some(Self { incarnation: pop()?, number: pop()? })
    }
}
