//! The things that happen to a server.

use crate::abi::{self, RequestId};
use crate::disk::SaveId;
use crate::message::Reply;
use crate::own_state::Request;
use crate::status::Member;

/// The input of one step. `Read` and the variants after it occur only if the adapter declares the
/// feature that they belong to.
#[derive(Debug)]
#[non_exhaustive]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Event {
    /// The clock has reached [`Status::next_tick`](crate::Status::next_tick).
    Tick,
    /// The data that another server passed to [`send`](crate::send) has arrived.
    Message { from: u64, data: Vec<u8> },
    /// The data that another server passed to [`call`](crate::call) has arrived.
    Call { from: u64, data: Vec<u8>, reply: Reply },
    /// This save is durable, and so are the earlier ones of its parts. [`SaveId::is_durable`] tells
    /// about the others. With `Needs::ONE_LOG`, all earlier saves are durable.
    Saved(SaveId),
    /// Append the command and [`apply`](crate::apply) it once it is committed, or
    /// [`refuse`](crate::refuse) it.
    Propose { id: RequestId, command: Vec<u8> },
    /// Call [`serve_read`](crate::serve_read) or [`refuse`](crate::refuse).
    Read { id: RequestId },
    /// Take a step towards these members. The event repeats until they are reached.
    ChangeMembers { target: Vec<Member>, is_joint: bool },
    /// Propose these changes of members as one entry. There is only one change, unless `is_joint`
    /// is set. They are planned from the latest status, so they may repeat a change that is under
    /// way.
    ChangeStep { changes: Vec<Change>, is_joint: bool },
    /// Hand the leadership to this server. The event repeats until that has happened.
    TransferLeadership { to: u64 },
    /// This is the state at an applied index, which you may save as a snapshot. A server with its
    /// own state machine gets no bytes, and takes a snapshot itself.
    SnapshotTaken { index: u64, state: Vec<u8> },
    /// Close the library, and then call [`leave`](crate::leave).
    ShutDown,
    /// Call [`answer`](crate::answer) or [`refuse`](crate::refuse). A server with its own state
    /// machine gets this in place of `Propose` and `Read`.
    Request { id: RequestId, request: Request },
    /// Do one of [`Raft::operations`](crate::Raft::operations), with `random` for its choices.
    Operation { name: String, random: u64 },
}

/// A change of the membership of the server with this ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// It joins without a vote.
    AddLearner(u64),
    /// It joins with a vote.
    AddVoter(u64),
    /// A learner gets a vote.
    Promote(u64),
    /// A voter becomes a learner.
    Demote(u64),
    /// It leaves the cluster.
    Remove(u64),
}

impl Change {
    fn from_abi(change: &abi::Change) -> Self {
        let kinds = [Self::AddLearner, Self::AddVoter, Self::Promote, Self::Demote, Self::Remove];
        kinds[change.kind as usize - 1](change.id.into())
    }
}

impl Event {
    /// # Safety
    ///
    /// `event` must be the argument of the harness's current call.
    pub(crate) unsafe fn from_abi(event: &abi::Event) -> Self {
        let &abi::Event { id, peer, data, .. } = event;
        let is_joint = peer == 1;
        // SAFETY: The harness keeps the data until the call ends, and the kind tells its type.
        unsafe {
            match event.kind {
                1 => Self::Tick,
                2 => Self::Message { from: peer.into(), data: data.view().to_vec() },
                3 => Self::Saved(SaveId(id)),
                4 => Self::Propose { id, command: data.view().to_vec() },
                5 => Self::Read { id },
                6 => Self::ChangeMembers {
                    target: data.view().iter().map(Member::from_abi).collect(),
                    is_joint,
                },
                7 => Self::TransferLeadership { to: peer.into() },
                8 => Self::SnapshotTaken { index: id, state: data.view().to_vec() },
                9 => Self::ChangeStep {
                    changes: data.view().iter().map(Change::from_abi).collect(),
                    is_joint,
                },
                11 => Self::ShutDown,
                12 => Self::Request { id, request: Request::from_abi(&*event.request) },
                13 => Self::Operation { name: data.to_text(), random: id },
                kind => unreachable!("no flag of Supports asks for the event {kind}"),
            }
        }
    }
}
