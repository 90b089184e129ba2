//! Turns openraft's values into bytes and back. Its feature `serde` would slow the build, and
//! doesn't cover the hints in rejections.

use std::collections::BTreeSet;

use openraft::raft::{
    AppendEntriesRequest, AppendError, ConflictHint, TransferLeaderError, TransferLeaderRequest,
    VoteRequest, VoteResponse,
};

use crate::configuration::{Addresses, addresses};
use crate::leader_id::{LeaderId, Term};
use crate::types::{
    Command, Entry, LogId, Membership, Payload, Snapshot, SnapshotMeta, StoredMembership, Types,
    Vote,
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

/// Implements `Wire` for a type with private fields, from two conversions.
macro_rules! via {
    ($type:ty, |$value:ident| $parts:expr, |$pattern:pat_param| $whole:expr) => {
        impl Wire for $type {
            fn put(&self, out: &mut Vec<u8>) {
                let $value = self;
                $parts.put(out);
            }

            fn take(from: &mut &[u8]) -> Self {
                let $pattern = Wire::take(from);
                $whole
            }
        }
    };
}

via!(BTreeSet<u64>, |it| Vec::from_iter(it.clone()), |ids| Self::from_iter::<Vec<_>>(ids));
via!(Addresses, |it| Vec::from_iter(it.clone()), |pairs| Self::from_iter::<Vec<_>>(pairs));
via!(StoredMembership, |it| (*it.log_id(), it.membership().clone()), |(a, b)| Self::new(a, b));
via!(ConflictHint<Types>, |it| it.log_ids, |ids| Self::new(ids));
via!(Membership, |it| (it.get_joint_config().clone(), addresses(it)), |(voters, nodes)| {
    Self::new::<Addresses>(voters, nodes).expect("each voter has an address")
});
via!(
    TransferLeaderRequest<Types>,
    |it| (*it.from_leader(), (*it.to_node_id(), it.last_log_id().copied())),
    |(vote, (to, last))| Self::new(vote, to, last)
);
