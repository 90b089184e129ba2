//! The functions that an adapter calls, apart from those for saving and sending.

use std::fmt::Display;
use std::time::Duration;

use crate::abi::{self, Bytes, RequestId};
use crate::node::{self, act, act_on};

/// Applies a committed command to Whitewater's state machine, which answers its client. Apply each
/// one once and in order, and again after a restart. The index 0 stands for the next command.
pub fn apply(index: u64, command: &[u8]) {
    // SAFETY: The command outlives the call.
    act_on(command, |h| unsafe { ((*h).apply)(h, index, Bytes::of(command)) });
}

/// Returns how long the scenario wants committed entries to wait before they are applied. With
/// [`LATE_APPLYING`](crate::Supports::LATE_APPLYING), delay each batch that long, and handle other
/// events meanwhile.
pub fn apply_delay() -> Duration {
    node::with(|node| node.clock.duration(node.apply_delay_us.get()))
}

/// Promises that a proposal, read, or request will never take effect. `leader` is the server that
/// the client should try next.
pub fn refuse(id: RequestId, leader: Option<u64>) {
    // SAFETY: The harness checks the numbers.
    act(|h| unsafe { ((*h).refuse)(h, id, leader.map_or(0, abi::server)) });
}

/// Says that a read is linearizable once `index` is applied.
pub fn serve_read(id: RequestId, index: u64) {
    // SAFETY: The harness checks the numbers.
    act(|h| unsafe { ((*h).serve_read)(h, id, index) });
}

/// Returns the state for a snapshot. Call it only when [`apply`] has got exactly the commands up to
/// `index`.
pub fn state(index: u64) -> Vec<u8> {
    // SAFETY: The harness keeps the bytes until its next call.
    act(|h| unsafe { ((*h).state)(h, index).view().to_vec() })
}

/// Returns true if a fault makes the state machine fail this snapshot. Ask where the library calls
/// it, and return an error. If you don't ask, the fault ends the process instead.
pub fn snapshot_fails() -> bool {
    machine_fails(1)
}

/// Does the same as [`snapshot_fails`] for loading a snapshot.
pub fn restore_fails() -> bool {
    machine_fails(2)
}

fn machine_fails(call: u32) -> bool {
    // SAFETY: The harness checks the number.
    act(|h| unsafe { ((*h).machine_fails)(h, call) != 0 })
}

/// Asks for [`Event::SnapshotTaken`](crate::Event::SnapshotTaken), for this index or a later one.
pub fn take_snapshot(index: u64) {
    // SAFETY: The harness checks the index.
    act(|h| unsafe { ((*h).take_snapshot)(h, index) });
}

/// Replaces the applied state by that of another server's snapshot. Save the snapshot, too.
pub fn restore(index: u64, state: &[u8]) {
    // SAFETY: The state outlives the call.
    act_on(state, |h| unsafe { ((*h).restore)(h, index, Bytes::of(state)) });
}

/// Ends the run with a finding, because the library has met a fatal error.
pub fn fail(reason: impl Display) {
    let reason = abi::text(&reason.to_string());
    // SAFETY: The reason outlives the call.
    node::with(|node| node.end_with(|h| unsafe { ((*h).fail)(h, reason.as_ptr()) }));
}

/// Says that this server has seen all initial members join the cluster. With
/// [`FORMS_CLUSTER`](crate::Supports::FORMS_CLUSTER), the scenario's steps begin once each server
/// has said so.
pub fn formed() {
    // SAFETY: The call takes only the harness's pointer, which is valid here.
    act(|h| unsafe { ((*h).formed)(h) });
}

/// Ends the server's process, because it has left the cluster or has shut down. That is no finding.
pub fn leave() {
    // SAFETY: The call takes only the harness's pointer, which is valid here.
    node::with(|node| node.end_with(|h| unsafe { ((*h).leave)(h) }));
}

/// Returns true if somebody will read log lines and the text of messages. That is false during a
/// search, and where no server is running. The answer must not change what the server does.
pub fn is_recorded() -> bool {
    node::try_with(|node| node.is_recorded).unwrap_or(false)
}

/// Adds a line to the trace. It is formatted only if the run [`is_recorded`].
///
/// ```
/// let term = 3;
/// whitewater::log(format_args!("stepping down in term {term}"));
/// ```
pub fn log(line: impl Display) {
    if is_recorded() {
        let line = abi::text(&line.to_string());
        // SAFETY: The line outlives the call.
        act_on(line.as_bytes(), |h| unsafe { ((*h).log)(h, line.as_ptr()) });
    }
}

/// Returns 64 random bits. If you have `rand`, you can use that instead: it follows the seed, too.
pub fn random() -> u64 {
    node::with(|node| node.random.next())
}

/// Returns a random duration that is at least `shortest`, and at most `longest`.
pub fn random_between(shortest: Duration, longest: Duration) -> Duration {
    let range = longest.saturating_sub(shortest).as_micros().try_into().unwrap_or(u64::MAX);
    shortest + Duration::from_micros(node::with(|node| node.random.below(range)))
}
