//! Futures that wait for the simulated clock.

use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use super::waits::Wait;
use crate::node;

/// Waits for this long.
#[track_caller]
pub fn sleep(duration: Duration) -> Sleep {
    const CENTURY: Duration = Duration::from_secs(100 * 365 * 24 * 3600); // `MAX` would overflow
    sleep_until(node::with(|node| node.clock.now()) + duration.min(CENTURY))
}

/// Waits until `Instant::now()` has reached the deadline.
#[track_caller]
pub fn sleep_until(deadline: Instant) -> Sleep {
    Sleep { deadline, timer: None, wait: Wait::here("a timer") }
}

/// The future of [`sleep`] and [`sleep_until`].
#[derive(Debug)]
#[must_use = "futures do nothing unless you await them"]
pub struct Sleep {
    deadline: Instant,
    timer: Option<u64>,
    wait: Wait,
}

impl Future for Sleep {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<()> {
        let Self { deadline, timer, wait } = &mut *self;
        node::poll(*wait, context, |waker| {
            node::with(|node| {
                node.require_async("await a timer; use `Status::next_tick`");
                if *deadline <= node.clock.now() {
                    return Poll::Ready(());
                }
                let count = &node.executor.timer_count;
                let number = *timer.get_or_insert_with(|| count.replace(count.get() + 1));
                node.executor.timers.borrow_mut().insert((*deadline, number), waker.clone());
                Poll::Pending
            })
        })
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        if let Some(number) = self.timer {
            let key = (self.deadline, number);
            node::try_with(|node| node.executor.timers.borrow_mut().remove(&key));
        }
    }
}

/// Waits for the future, but at most for this long.
#[track_caller]
pub fn timeout<F: Future>(duration: Duration, future: F) -> Timeout<F> {
    Timeout { future: Box::pin(future), sleep: sleep(duration) }
}

/// Waits for the future, but at most until the deadline.
#[track_caller]
pub fn timeout_at<F: Future>(deadline: Instant, future: F) -> Timeout<F> {
    Timeout { future: Box::pin(future), sleep: sleep_until(deadline) }
}

/// The future of [`timeout`] and [`timeout_at`].
#[must_use = "futures do nothing unless you await them"]
pub struct Timeout<F> {
    future: Pin<Box<F>>,
    sleep: Sleep,
}

impl<F: Future> Future for Timeout<F> {
    type Output = Result<F::Output, Elapsed>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let is_turn_over = || node::with(|node| node.executor.interruptions.is_turn_over());
        let had_turn = !is_turn_over();
        match self.future.as_mut().poll(context) {
            Poll::Ready(result) => Poll::Ready(Ok(result)),
            // A future that always has work uses up each turn, and after that, `sleep` is pending
            // even past its deadline. So this compares the deadline itself.
            Poll::Pending
                if had_turn && is_turn_over() && self.sleep.deadline <= Instant::now() =>
            {
                Poll::Ready(Err(Elapsed))
            }
            Poll::Pending => Pin::new(&mut self.sleep).poll(context).map(|()| Err(Elapsed)),
        }
    }
}

/// The error of a [`Timeout`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Elapsed;

impl fmt::Display for Elapsed {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("timed out")
    }
}

impl std::error::Error for Elapsed {}
