//! Channels and a lock for the [tasks](crate::task) of one server.
//!
//! They have the names and the behavior of tokio's. Unlike those, they let the scenario interrupt a
//! task that wouldn't have to wait, and a report can say where a task is stuck.
//!
//! They live in memory, so a crash loses their contents. Don't use them between servers. Their
//! futures panic if no server is running, but the methods that never wait work anywhere.
//!
//! ```
//! use whitewater::sync::{mpsc, oneshot};
//!
//! /// Asks the library's main loop for its term. Returns `None` if that loop has ended.
//! async fn term(main_loop: &mpsc::Sender<oneshot::Sender<u64>>) -> Option<u64> {
//!     let (reply, answer) = oneshot::channel();
//!     main_loop.send(reply).await.ok()?;
//!     answer.await.ok()
//! }
//! ```

mod line;
pub mod mpsc;
mod mutex;
pub mod oneshot;
pub mod watch;

use std::fmt;
use std::task::{Poll, Waker};

pub use mutex::{Mutex, MutexGuard};

/// The error of a receiver whose senders are gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecvError;

/// The error of a sender whose receivers are gone. It returns the value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct SendError<T>(pub T);

impl fmt::Display for RecvError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("the channel has no sender")
    }
}

impl<T> fmt::Display for SendError<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("the channel has no receiver")
    }
}

impl<T> fmt::Debug for SendError<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("SendError")
    }
}

impl std::error::Error for RecvError {}
impl<T> std::error::Error for SendError<T> {}

/// The tasks that wait for a change. All of them wake, and look again.
#[derive(Default)]
struct Waiters(Vec<Waker>);

impl Waiters {
    fn wait<T>(&mut self, waker: &Waker) -> Poll<T> {
        if !self.0.iter().any(|other| other.will_wake(waker)) {
            self.0.push(waker.clone());
        }
        Poll::Pending
    }

    fn wake(&mut self) {
        self.0.drain(..).for_each(Waker::wake);
    }
}
