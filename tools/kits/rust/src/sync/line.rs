//! Serves waiting tasks in the order of their arrival, which tokio's locks and channels promise.

use std::collections::BTreeMap;
use std::future::poll_fn;
use std::task::{Poll, Waker};

use crate::node;
use crate::shared::Shared;
use crate::task::waits::Wait;

/// A resource, such as the value of a mutex, and the queue of tasks that wait for it.
pub struct Line<R> {
    pub resource: R,
    /// The waiting tasks, by the numbers of their tickets. The lowest is served first.
    waiting: BTreeMap<u64, Waker>,
}

/// A place in a line, which its task leaves when it is served or gives up.
struct Ticket<'a, R> {
    line: &'a Shared<Line<R>>,
    number: Option<u64>,
}

impl<R> Line<R> {
    pub fn shared(resource: R) -> Shared<Self> {
        Shared::new(Self { resource, waiting: BTreeMap::new() })
    }

    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Lets the first task try again. Call it after a change of the resource.
    pub fn advance(&self) {
        self.waiting.values().take(1).for_each(Waker::wake_by_ref);
    }

    /// Waits until this task is the first in line, and `attempt` succeeds.
    pub async fn join<T>(
        line: &Shared<Self>,
        wait: Wait,
        mut attempt: impl FnMut(&mut R) -> Option<T>,
    ) -> T {
        let mut ticket = Ticket { line, number: None };
        poll_fn(|context| {
            node::poll(wait, context, |waker| {
                let mut line = line.lock();
                let is_first = line.waiting.keys().next().copied() == ticket.number;
                if let Some(result) = is_first.then(|| attempt(&mut line.resource)).flatten() {
                    return Poll::Ready(result);
                }
                let next = line.waiting.keys().next_back().map_or(0, |last| last + 1);
                line.waiting.insert(*ticket.number.get_or_insert(next), waker.clone());
                Poll::Pending
            })
        })
        .await
    }
}

impl<R> Drop for Ticket<'_, R> {
    fn drop(&mut self) {
        if let Some(number) = self.number {
            let mut line = self.line.lock();
            line.waiting.remove(&number);
            line.advance();
        }
    }
}
