//! Checks that openraft answers each call, which a retry would otherwise hide.
//!
//! No timeout can decide that, because a write waits for as long as the quorum is lost. But once
//! the server has persisted and applied its whole log, a call has nothing left to wait for.

use std::io;
use std::pin::pin;
use std::time::Duration;

use futures_util::future::select;
use whitewater::task;

use crate::facts::require;
use crate::status::Observer;

/// The number of times that a server must catch up before a call is overdue. A membership change
/// needs two entries, a read waits for one lease, and any task may stall.
const ROUNDS: u32 = 4;

impl Observer {
    /// Awaits a call that depends only on this server's log. Fails the run with this reason if the
    /// call is overdue.
    pub async fn answer<T>(&self, reason: &str, call: impl Future<Output = T>) -> T {
        self.answer_if(reason, || true, call).await
    }

    /// Like `answer`, for a call that may wait until `is_due` returns true, or the library stops.
    pub async fn answer_if<T>(
        &self,
        reason: &str,
        is_due: impl Fn() -> bool,
        call: impl Future<Output = T>,
    ) -> T {
        let _open = self.facts.calls.clone();
        let overdue = async {
            let mut rounds = 0;
            loop {
                task::sleep(self.options.patience).await;
                rounds = if is_due() || self.has_stopped() { rounds + 1 } else { 0 };
                require(rounds <= ROUNDS, reason);
                if rounds > 0 {
                    Box::pin(self.catch_up()).await;
                }
            }
        };
        select(pin!(call), pin!(overdue)).await.factor_first().0
    }

    /// Like `answer`, for a condition that must come true unless the library stops.
    pub async fn eventually(&self, reason: &str, holds: impl Fn() -> bool) {
        self.answer(reason, self.until(|| holds() || self.has_stopped())).await;
    }

    /// Polls a condition, without waking any task of the library.
    pub async fn until(&self, holds: impl Fn() -> bool) {
        while !holds() {
            task::sleep(self.options.patience / 4).await;
        }
    }

    /// Returns an error for half of the calls of the storage once a failing stop has begun.
    pub fn storage_result(&self) -> io::Result<()> {
        let is_broken = self.facts.may_stop.get() && self.options.is("stop", "failing");
        let fails = is_broken && whitewater::random().is_multiple_of(2);
        self.facts.has_returned_error.update(|has| has || fails);
        if fails { Err(io::Error::other("the disk is broken")) } else { Ok(()) }
    }

    /// Waits for a random time up to `longest` if the option has this value, except during a start.
    pub async fn delay_if(&self, option: &str, value: &str, longest: Duration) {
        if self.options.is(option, value) && self.is_running() {
            task::sleep(whitewater::random_between(Duration::ZERO, longest)).await;
        }
    }

    pub fn has_stopped(&self) -> bool {
        self.metrics().running_state.is_err()
    }

    /// Waits until the library has handled all earlier calls, and its log is durable and applied.
    async fn catch_up(&self) {
        _ = self.raft().is_initialized().await;
        let (last, facts) = (self.last_log(), &self.facts);
        facts.last_append.get().await;
        self.until(|| facts.applied.get() >= last || self.has_stopped()).await;
        self.until(|| facts.machine_calls.is_idle() && facts.builds.is_idle()).await;
    }
}
