//! A channel that keeps only its latest value, for any number of receivers.
//!
//! Sending never waits. Each receiver remembers whether it has seen the latest value, so a slow one
//! skips those in between. [`Receiver::changed`] fails once all senders are gone, and the receiver
//! has seen their last value.
//!
//! ```
//! use whitewater::sync::{RecvError, watch};
//!
//! /// Waits until the entry at this index is applied.
//! async fn await_applied(mut applied: watch::Receiver<u64>, index: u64) -> Result<(), RecvError> {
//!     while *applied.borrow_and_update() < index {
//!         applied.changed().await?;
//!     }
//!     Ok(())
//! }
//! ```

use std::future::poll_fn;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use std::task::Poll;

use super::{RecvError, SendError, Waiters};
use crate::node;
use crate::shared::Shared;
use crate::task::waits::Wait;

/// A read lock on the latest value. Don't hold it while you await or send.
pub type Ref<'a, T> = RwLockReadGuard<'a, T>;

#[derive(Default)]
struct State {
    version: u64,
    senders: usize,
    waiters: Waiters,
}

struct Channel<T> {
    value: RwLock<T>,
    state: Shared<State>,
}

impl<T> Channel<T> {
    fn borrow(&self) -> Ref<'_, T> {
        self.value.read().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the ends of a channel. Its first value counts as seen.
///
/// ```
/// let (sender, receiver) = whitewater::sync::watch::channel(1);
/// sender.send(2).unwrap();
/// assert_eq!(*receiver.borrow(), 2);
/// drop(receiver);
/// assert!(sender.send(3).is_err());
/// ```
pub fn channel<T>(value: T) -> (Sender<T>, Receiver<T>) {
    let state = Shared::new(State { senders: 1, ..State::default() });
    let sender = Sender(Arc::new(Channel { value: RwLock::new(value), state }));
    let receiver = sender.subscribe();
    (sender, receiver)
}

/// The sending end of a watch channel. Clone it for more senders.
pub struct Sender<T>(Arc<Channel<T>>);

impl<T> Sender<T> {
    /// Replaces the value, unless there is no receiver.
    pub fn send(&self, mut value: T) -> Result<(), SendError<T>> {
        // Each owner of the channel that isn't a sender is a receiver.
        if Arc::strong_count(&self.0) == self.0.state.lock().senders {
            return Err(SendError(value));
        }
        self.send_if_modified(|old| {
            std::mem::swap(old, &mut value);
            true
        });
        Ok(())
    }

    /// Lets the closure change the value, and tells the receivers if it returns true.
    pub fn send_if_modified(&self, modify: impl FnOnce(&mut T) -> bool) -> bool {
        let is_modified = modify(&mut self.0.value.write().unwrap_or_else(PoisonError::into_inner));
        if is_modified {
            let mut state = self.0.state.lock();
            state.version += 1;
            state.waiters.wake();
        }
        is_modified
    }

    /// Returns the latest value.
    pub fn borrow(&self) -> Ref<'_, T> {
        self.0.borrow()
    }

    /// Returns a new receiver, which has seen the latest value.
    pub fn subscribe(&self) -> Receiver<T> {
        Receiver { channel: self.0.clone(), seen: self.0.state.lock().version }
    }
}

impl<T> Clone for Sender<T> {
    fn clone(&self) -> Self {
        self.0.state.lock().senders += 1;
        Self(self.0.clone())
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        let mut state = self.0.state.lock();
        state.senders -= 1;
        if state.senders == 0 {
            state.waiters.wake();
        }
    }
}

/// The receiving end of a watch channel. Clone it for more receivers.
pub struct Receiver<T> {
    channel: Arc<Channel<T>>,
    seen: u64,
}

impl<T> Receiver<T> {
    /// Waits for a value that this receiver hasn't seen, and marks it as seen.
    #[track_caller]
    pub fn changed(&mut self) -> impl Future<Output = Result<(), RecvError>> {
        let wait = Wait::here("a watched value");
        poll_fn(move |context| {
            node::poll(wait, context, |waker| {
                let mut state = self.channel.state.lock();
                if std::mem::replace(&mut self.seen, state.version) != state.version {
                    Poll::Ready(Ok(()))
                } else if state.senders == 0 {
                    Poll::Ready(Err(RecvError))
                } else {
                    state.waiters.wait(waker)
                }
            })
        })
    }

    /// Returns the latest value, without marking it as seen.
    pub fn borrow(&self) -> Ref<'_, T> {
        self.channel.borrow()
    }

    /// Returns the latest value, and marks it as seen.
    pub fn borrow_and_update(&mut self) -> Ref<'_, T> {
        self.seen = self.channel.state.lock().version;
        self.borrow()
    }
}

impl<T> Clone for Receiver<T> {
    fn clone(&self) -> Self {
        Self { channel: self.channel.clone(), seen: self.seen }
    }
}
