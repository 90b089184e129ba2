//! Tasks and timers for an [`AsyncServer`](crate::AsyncServer).
//!
//! Each start of a server has its own executor. It runs one task at a time, and the seed chooses
//! which. The scenario may also *stall* a task for a while before it resumes, or make it yield at a
//! future of this crate that is ready.
//!
//! Any future works that needs no other runtime, such as those of `futures` and `tokio::sync`. If a
//! run fails because something didn't happen, its report lists the tasks that have waited for long.
//!
//! A task ends when its future returns, or when its server crashes. Only an `AsyncServer` may spawn
//! a task or await a timer. If a [`Server`](crate::Server) does, the run ends with an error.
//!
//! ```
//! use std::time::Duration;
//! use whitewater::task;
//!
//! fn start_heartbeats(interval: Duration, beat: fn()) {
//!     task::spawn_named("heartbeats", async move {
//!         loop {
//!             task::sleep(interval).await;
//!             beat();
//!         }
//!     });
//! }
//! ```

pub(crate) mod executor;
mod interruptions;
mod time;
pub(crate) mod waits;

use std::future::poll_fn;
use std::panic::Location;
use std::pin::Pin;
use std::task::{Context, Poll};

pub use time::{Elapsed, Sleep, Timeout, sleep, sleep_until, timeout, timeout_at};

use crate::node;
use crate::sync::oneshot;
use waits::{TaskName, Wait};

/// Starts a task, which reports name by the place of this call. The future need not be `Send`.
#[track_caller]
pub fn spawn<F: Future + 'static>(future: F) -> JoinHandle<F::Output> {
    spawn_as(TaskName::Place(Location::caller()), future)
}

/// Starts a task that has a name in reports.
#[track_caller]
pub fn spawn_named<F: Future + 'static>(
    name: impl Into<String>,
    future: F,
) -> JoinHandle<F::Output> {
    spawn_as(TaskName::Name(name.into()), future)
}

#[track_caller]
fn spawn_as<F: Future + 'static>(name: TaskName, future: F) -> JoinHandle<F::Output> {
    let (sender, receiver) = oneshot::channel_for(Wait::here("a task"));
    node::with(|node| {
        node.require_async("spawn a task");
        node.executor.spawn(name, async move { drop(sender.send(future.await)) });
    });
    JoinHandle(receiver)
}

/// The result of a task. If you drop it, the task goes on.
pub struct JoinHandle<T>(oneshot::Receiver<T>);

impl<T> Future for JoinHandle<T> {
    type Output = T;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<T> {
        let result = Pin::new(&mut self.0).poll(context);
        result.map(|result| result.expect("a task ends early only with its server"))
    }
}

/// Lets the seed choose among the tasks that are ready, this one included.
pub async fn yield_now() {
    let mut has_yielded = false;
    poll_fn(|context| {
        if std::mem::replace(&mut has_yielded, true) {
            return Poll::Ready(());
        }
        context.waker().wake_by_ref();
        Poll::Pending
    })
    .await;
}
