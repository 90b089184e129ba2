//! The trait that an adapter implements.

use crate::description::Raft;
use crate::event::Event;
use crate::start::Start;
use crate::status::Status;

/// One start of one server of a Raft that runs step by step.
///
/// A crash drops the value. Its destructor runs, but can neither save nor send.
pub trait Server: Sized + 'static {
    /// Describes the library. Whitewater fits its search to that. It shouldn't set up anything,
    /// because statics begin afresh afterwards.
    fn describe() -> Raft;

    /// Creates the server from what has survived on its [`disk`](crate::disk).
    fn start(start: &Start) -> Self;

    /// Passes an event to the library, and does all that the library wants done.
    fn step(&mut self, event: Event);

    /// Returns the library's state. Whitewater asks after the start and after each step.
    fn status(&self) -> Status;
}
