//! The requests, answers, and observations of a server that has its own state machine.

use crate::abi::{self, Bytes, RequestId};
use crate::description::Requests;
use crate::node::act_on;

/// An operation of a client. It reaches one start of one server, once, so you need no sessions.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Request {
    /// Reads a key.
    Get { key: Vec<u8> },
    /// Sets a key.
    Put { key: Vec<u8>, value: Vec<u8> },
    /// Removes a key. The outcome is `Done` even if the key is missing.
    Delete { key: Vec<u8> },
    /// Extends a key's value, and takes a missing key for an empty one.
    Append { key: Vec<u8>, value: Vec<u8> },
    /// Sets a key only if it exists, and has the expected value.
    Cas { key: Vec<u8>, expected: Vec<u8>, value: Vec<u8> },
}

impl Request {
    /// # Safety
    ///
    /// `request` must belong to the harness's current call.
    pub(crate) unsafe fn from_abi(request: &abi::Request) -> Self {
        let fields = [request.key, request.value, request.expected];
        // SAFETY: The harness keeps the bytes until the call ends.
        let [key, value, expected] = fields.map(|bytes| unsafe { bytes.view().to_vec() });
        match Requests(request.kind.into()) {
            Requests::GET => Self::Get { key },
            Requests::PUT => Self::Put { key, value },
            Requests::DELETE => Self::Delete { key },
            Requests::APPEND => Self::Append { key, value },
            _ => Self::Cas { key, expected, value },
        }
    }
}

/// The answer to a [`Request`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A get has found this value.
    Found(Vec<u8>),
    /// A write has taken effect.
    Done {
        /// The index of its entry, for the checks of durability.
        index: Option<u64>,
    },
    /// A get has found no such key, or a cas hasn't found the expected value.
    NoMatch,
    /// It may have taken effect, or may still, as after a timeout.
    Unknown,
}

/// Tells a client the outcome of its request. If it never happened, call [`refuse`](crate::refuse).
pub fn answer(id: RequestId, outcome: Outcome) {
    let (outcome, value, index) = match outcome {
        Outcome::Found(value) => (1, value, 0),
        Outcome::Done { index } => (1, Vec::new(), index.unwrap_or(0)),
        Outcome::NoMatch => (2, Vec::new(), 0),
        Outcome::Unknown => (3, Vec::new(), 0),
    };
    let struct_size = abi::size::<abi::Answer>();
    let answer = abi::Answer { struct_size, outcome, id, value: Bytes::of(&value), index };
    // SAFETY: The value outlives the call.
    act_on(&value, |h| unsafe { ((*h).answer)(h, &answer) });
}

/// Bytes that must be the same for all servers and all their starts.
///
/// ```
/// use whitewater::{Observation, observe};
///
/// fn after_applying(position: u64, checksum: &str) {
///     let data = checksum.as_bytes();
///     observe(Observation { sequence: "state", position, data, ..Observation::default() });
/// }
/// ```
#[derive(Clone, Copy, Debug, Default)]
pub struct Observation<'a> {
    /// The name of the sequence, such as `revision`. It follows the rules for an option's name.
    pub sequence: &'a str,
    /// The place in the sequence.
    pub position: u64,
    /// The content. Reports show its beginning, so prefer text.
    pub data: &'a [u8],
    /// Your number for a subscriber, which must see each position once and in order. 0 means none.
    pub subscriber: u64,
    /// The position at which the subscriber must begin. 0 means any.
    pub from: u64,
    /// True if there is no data, and the subscriber only learns that it has all up to `position`.
    pub is_progress: bool,
}

/// Reports data on which all servers must agree. This works without a state machine of your own.
pub fn observe(observation: Observation<'_>) {
    let sequence = abi::text(observation.sequence);
    let written = abi::Observation {
        struct_size: abi::size::<abi::Observation>(),
        sequence: sequence.as_ptr(),
        position: observation.position,
        data: Bytes::of(observation.data),
        subscriber: observation.subscriber,
        from: observation.from,
        is_progress: observation.is_progress.into(),
    };
    // SAFETY: The name and the data outlive the call.
    act_on(observation.data, |h| unsafe { ((*h).observe)(h, &written) });
}
