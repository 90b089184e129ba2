//! A queue with many senders and one receiver.
//!
//! Values arrive in order. While the queue is full, senders wait, and get their turns in order.
//! Once all senders are gone, the receiver gets the remaining values, and then `None`. Dropping the
//! receiver drops the unread values, and makes each send fail.
//!
//! ```
//! use whitewater::sync::mpsc;
//! use whitewater::task;
//!
//! /// Starts a task that applies committed commands, and returns its inbox.
//! fn start_applying() -> mpsc::Sender<(u64, Vec<u8>)> {
//!     let (inbox, mut committed) = mpsc::channel::<(u64, Vec<u8>)>(64);
//!     task::spawn(async move {
//!         while let Some((index, command)) = committed.recv().await {
//!             whitewater::apply(index, &command);
//!         }
//!     });
//!     inbox
//! }
//! ```

use std::collections::VecDeque;
use std::future::poll_fn;
pub use std::sync::mpsc::{TryRecvError, TrySendError};
use std::task::Poll;

use super::line::Line;
use super::{SendError, Waiters};
use crate::node;
use crate::shared::Shared;
use crate::task::waits::Wait;

struct Queue<T> {
    values: VecDeque<T>,
    capacity: usize,
    senders: usize,
    is_closed: bool,
    receiver: Waiters,
}

impl<T> Queue<T> {
    fn is_full(&self) -> bool {
        self.values.len() >= self.capacity
    }

    fn push(&mut self, value: T) -> Result<(), SendError<T>> {
        if self.is_closed {
            return Err(SendError(value));
        }
        self.values.push_back(value);
        self.receiver.wake();
        Ok(())
    }
}

/// Returns the ends of a queue that holds at least one value. `usize::MAX` makes it unbounded.
///
/// ```
/// use whitewater::sync::mpsc::{self, TryRecvError, TrySendError};
///
/// let (sender, mut receiver) = mpsc::channel(1);
/// assert_eq!(sender.try_send('a'), Ok(()));
/// assert_eq!(sender.try_send('b'), Err(TrySendError::Full('b')));
/// drop(sender);
/// assert_eq!(receiver.try_recv(), Ok('a'));
/// assert_eq!(receiver.try_recv(), Err(TryRecvError::Disconnected));
/// ```
pub fn channel<T>(capacity: usize) -> (Sender<T>, Receiver<T>) {
    let line = Line::shared(Queue {
        values: VecDeque::new(),
        capacity: capacity.max(1),
        senders: 1,
        is_closed: false,
        receiver: Waiters::default(),
    });
    (Sender(line.clone()), Receiver(line))
}

/// The sending end of a queue. Clone it for more senders.
pub struct Sender<T>(Shared<Line<Queue<T>>>);

impl<T> Sender<T> {
    /// Sends the value once there is room. Senders that have to wait keep their order.
    #[track_caller]
    pub fn send(&self, value: T) -> impl Future<Output = Result<(), SendError<T>>> {
        let mut value = Some(value);
        Line::join(&self.0, Wait::here("room in a channel"), move |queue| {
            value.take_if(|_| !queue.is_full()).map(|value| queue.push(value))
        })
    }

    /// Sends the value if that needs no waiting.
    pub fn try_send(&self, value: T) -> Result<(), TrySendError<T>> {
        let mut line = self.0.lock();
        if !line.resource.is_closed && (line.resource.is_full() || !line.is_empty()) {
            return Err(TrySendError::Full(value));
        }
        line.resource.push(value).map_err(|error| TrySendError::Disconnected(error.0))
    }

    /// Returns an end that doesn't keep the channel open.
    pub fn downgrade(&self) -> WeakSender<T> {
        WeakSender(self.0.clone())
    }
}

impl<T> Clone for Sender<T> {
    fn clone(&self) -> Self {
        self.0.lock().resource.senders += 1;
        Self(self.0.clone())
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        let queue = &mut self.0.lock().resource;
        queue.senders -= 1;
        if queue.senders == 0 {
            queue.receiver.wake();
        }
    }
}

/// A sender that doesn't keep the queue open. It can become a [`Sender`] while another one exists.
pub struct WeakSender<T>(Shared<Line<Queue<T>>>);

impl<T> WeakSender<T> {
    /// Returns `None` if all senders are gone.
    pub fn upgrade(&self) -> Option<Sender<T>> {
        let senders = &mut self.0.lock().resource.senders;
        (*senders > 0).then(|| {
            *senders += 1;
            Sender(self.0.clone())
        })
    }
}

impl<T> Clone for WeakSender<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

/// The receiving end of a queue.
pub struct Receiver<T>(Shared<Line<Queue<T>>>);

impl<T> Receiver<T> {
    /// Returns the next value, or `None` if the queue is empty, and all senders are gone.
    #[track_caller]
    pub fn recv(&mut self) -> impl Future<Output = Option<T>> {
        let wait = Wait::here("a channel");
        poll_fn(move |context| {
            node::poll(wait, context, |waker| match self.try_recv() {
                Err(TryRecvError::Empty) => self.0.lock().resource.receiver.wait(waker),
                result => Poll::Ready(result.ok()),
            })
        })
    }

    /// Returns the next value if that needs no waiting.
    pub fn try_recv(&mut self) -> Result<T, TryRecvError> {
        let mut line = self.0.lock();
        match line.resource.values.pop_front() {
            Some(value) => {
                line.advance();
                Ok(value)
            }
            None if line.resource.senders == 0 => Err(TryRecvError::Disconnected),
            None => Err(TryRecvError::Empty),
        }
    }
}

impl<T> Drop for Receiver<T> {
    fn drop(&mut self) {
        let mut line = self.0.lock();
        line.resource.is_closed = true;
        line.advance();
        // A value may hold a sender of this channel, whose destructor needs the lock.
        let _unread = std::mem::take(&mut line.resource.values);
        drop(line);
    }
}
