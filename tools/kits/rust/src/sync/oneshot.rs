//! A channel for one value.
//!
//! Sending never waits, and fails only if the receiver is gone. The receiver is a future. It
//! returns the value, or [`RecvError`] if the sender was dropped without sending.
//!
//! ```
//! use whitewater::sync::oneshot;
//!
//! /// Queues a waiter for the commit of an entry. Returns false if the leader drops the waiter.
//! async fn is_committed(queue: impl FnOnce(oneshot::Sender<()>)) -> bool {
//!     let (waiter, committed) = oneshot::channel();
//!     queue(waiter);
//!     committed.await.is_ok()
//! }
//! ```

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use super::RecvError;
use crate::node;
use crate::shared::Shared;
use crate::task::waits::Wait;

#[derive(Debug)]
struct State<T> {
    value: Option<T>,
    waker: Option<Waker>,
    /// One of the two ends is gone.
    is_closed: bool,
}

/// Returns the two ends of a new channel.
///
/// ```
/// let (sender, receiver) = whitewater::sync::oneshot::channel();
/// drop(receiver);
/// assert_eq!(sender.send(7), Err(7));
/// ```
#[track_caller]
pub fn channel<T>() -> (Sender<T>, Receiver<T>) {
    channel_for(Wait::here("a oneshot channel"))
}

pub(crate) fn channel_for<T>(wait: Wait) -> (Sender<T>, Receiver<T>) {
    let state = Shared::new(State { value: None, waker: None, is_closed: false });
    (Sender(state.clone()), Receiver { state, wait })
}

/// The sending end of a channel for one value.
#[derive(Debug)]
pub struct Sender<T>(Shared<State<T>>);

impl<T> Sender<T> {
    /// Sends the value, or returns it if the receiver is gone.
    pub fn send(self, value: T) -> Result<(), T> {
        let mut state = self.0.lock();
        if state.is_closed {
            return Err(value);
        }
        state.value = Some(value);
        Ok(())
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        let mut state = self.0.lock();
        state.is_closed = true;
        state.waker.take().into_iter().for_each(Waker::wake);
    }
}

/// The receiving end of a channel for one value. Await it to get the value.
#[derive(Debug)]
pub struct Receiver<T> {
    state: Shared<State<T>>,
    wait: Wait,
}

impl<T> Future for Receiver<T> {
    type Output = Result<T, RecvError>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        node::poll(self.wait, context, |waker| {
            let mut state = self.state.lock();
            if state.is_closed {
                return Poll::Ready(state.value.take().ok_or(RecvError));
            }
            state.waker = Some(waker.clone());
            Poll::Pending
        })
    }
}

impl<T> Drop for Receiver<T> {
    fn drop(&mut self) {
        let mut state = self.state.lock();
        (state.is_closed, state.waker) = (true, None);
    }
}
