//! Turns openraft's values into bytes and back. Its feature `serde` would slow the build, and
//! doesn't cover the hints in rejections.

use std::collections::{BTreeMap, BTreeSet};

use openraft::raft::{
    AppendEntriesRequest, AppendError, ConflictHint, TransferLeaderError, TransferLeaderRequest,
    VoteRequest, VoteResponse,
};

use crate::leader_id::{LeaderId, Term};
use crate::types::{
    Address, Command, Entry, LogId, Membership, Payload, Snapshot, SnapshotMeta, StoredMembership,
    Types, Vote,
};

pub trait Wire {
    fn put(&self, out: &mut Vec<u8>);

    /// Removes a value from the front of the bytes, which `put` must have written.
    fn take(from: &mut &[u8]) -> Self;
}

pub fn encode(value: &impl Wire) -> Vec<u8> {
    let mut out = Vec::with_capacity(128);
    value.put(&mut out);
    out
}

pub fn decode<T: Wire>(mut bytes: &[u8]) -> T {
    T::take(&mut bytes)
}

/// Implements `Wire` from a list of a type's variants. Each is written once, and serves as the
/// pattern for encoding and as the expression for decoding. Its variables follow it.
macro_rules! forms {
    (<$($generic:ident),*> $type:ty { $($tag:literal [$($form:tt)+] $($field:ident)*,)+ }) => {
        impl<$($generic: Wire),*> Wire for $type {
            fn put(&self, out: &mut Vec<u8>) {
                match self {
                    $($($form)+ => {
                        out.push($tag);
                        $($field.put(out);)*
                    })+
                }
            }

            fn take(from: &mut &[u8]) -> Self {
                match from.split_off_first() {
                    $(Some($tag) => {
                        $(let $field = Wire::take(from);)*
                        $($form)+
                    })+
                    tag => panic!("{} has no form {tag:?}", stringify!($type)),
                }
            }
        }
    };
}

/// Implements `Wire` for a struct whose fields are public.
macro_rules! fields {
    ($type:ty: $($field:tt),+) => {
        impl Wire for $type {
            fn put(&self, out: &mut Vec<u8>) {
                $(self.$field.put(out);)+
            }

            fn take(from: &mut &[u8]) -> Self {
                Self { $($field: Wire::take(from)),+ }
            }
        }
    };
}

pub(crate) use {fields, forms};

fields!(Term: 0);
fields!(Command: 0);
fields!(LeaderId: round, candidate);
fields!(Vote: leader_id, committed);
fields!(LogId: leader_id, index);
fields!(Entry: log_id, payload);
fields!(SnapshotMeta: last_log_id, last_membership);
fields!(Snapshot: meta, snapshot);
fields!(VoteRequest<Types>: vote, last_log_id, leadership_transfer_from);
fields!(VoteResponse<Types>: vote, vote_granted, last_log_id);
fields!(AppendEntriesRequest<Types>: vote, prev_log_id, entries, leader_commit);

forms!(<> () { 0 [()], });
forms!(<> bool { 0 [false], 1 [true], });
forms!(<A, B> (A, B) { 0 [(a, b)] a b, });
forms!(<T> Option<T> { 0 [None], 1 [Some(value)] value, });
forms!(<T, E> Result<T, E> { 0 [Ok(value)] value, 1 [Err(error)] error, });
forms!(<> Payload {
    0 [Self::Blank],
    1 [Self::Normal(command)] command,
    2 [Self::Membership(members)] members,
});
forms!(<> AppendError<Types> {
    0 [Self::Conflict { log_id, hint }] log_id hint,
    1 [Self::HigherVote(vote)] vote,
});
forms!(<> TransferLeaderError<Types> {
    0 [Self::VoteChanged { expected, actual }] expected actual,
    1 [Self::LogNotFlushed { expected, actual }] expected actual,
});

// Each byte has seven bits of the number, the lowest first. Its eighth bit says that more follow.
impl Wire for u64 {
    fn put(&self, out: &mut Vec<u8>) {
        let mut rest = *self;
        while rest >= 0x80 {
            out.push(rest as u8 | 0x80);
            rest >>= 7;
        }
        out.push(rest as u8);
    }

    fn take(from: &mut &[u8]) -> Self {
        let byte = Self::from(*from.split_off_first().expect("the number is whole"));
        if byte < 0x80 { byte } else { (byte & 0x7f) | (Self::take(from) << 7) }
    }
}

impl Wire for Vec<u8> {
    fn put(&self, out: &mut Vec<u8>) {
        (self.len() as u64).put(out);
        out.extend(self);
    }

    fn take(from: &mut &[u8]) -> Self {
        let size = u64::take(from) as usize;
        from.split_off(..size).expect("the bytes are whole").to_vec()
    }
}

impl<T: Wire> Wire for Vec<T> {
    fn put(&self, out: &mut Vec<u8>) {
        (self.len() as u64).put(out);
        self.iter().for_each(|item| item.put(out));
    }

    fn take(from: &mut &[u8]) -> Self {
        (0..u64::take(from)).map(|_| T::take(from)).collect()
    }
}

impl Wire for BTreeSet<u64> {
    fn put(&self, out: &mut Vec<u8>) {
        Vec::from_iter(self.iter().copied()).put(out);
    }

    fn take(from: &mut &[u8]) -> Self {
        Self::from_iter(Vec::<u64>::take(from))
    }
}

impl Wire for Membership {
    fn put(&self, out: &mut Vec<u8>) {
        self.get_joint_config().put(out);
        Vec::from_iter(self.nodes().map(|(&id, &address)| (id, address))).put(out);
    }

    fn take(from: &mut &[u8]) -> Self {
        let voters = Wire::take(from);
        let addresses = BTreeMap::from_iter(Vec::<(u64, Address)>::take(from));
        Self::new(voters, addresses).expect("each voter has an address")
    }
}

impl Wire for StoredMembership {
    fn put(&self, out: &mut Vec<u8>) {
        self.log_id().put(out);
        self.membership().put(out);
    }

    fn take(from: &mut &[u8]) -> Self {
        Self::new(Wire::take(from), Wire::take(from))
    }
}

impl Wire for ConflictHint<Types> {
    fn put(&self, out: &mut Vec<u8>) {
        self.log_ids.put(out);
    }

    fn take(from: &mut &[u8]) -> Self {
        Self::new(Wire::take(from))
    }
}

impl Wire for TransferLeaderRequest<Types> {
    fn put(&self, out: &mut Vec<u8>) {
        self.from_leader().put(out);
        self.to_node_id().put(out);
        self.last_log_id().copied().put(out);
    }

    fn take(from: &mut &[u8]) -> Self {
        Self::new(Wire::take(from), Wire::take(from), Wire::take(from))
    }
}
