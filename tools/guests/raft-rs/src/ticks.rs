//! The library's clock.
//!
//! Most ticks only increase a counter in the library. If each were an event, they would be most of
//! a run. So the server sets its alarm to the first tick at which a timeout can expire, and
//! delivers the earlier ticks at its next event.

use std::time::Instant;

use crate::adapter::Adapter;
use crate::promises;

impl Adapter {
    /// Delivers the overdue ticks that only count time: those before the next timeout (the alarm).
    pub fn count_idle_ticks(&mut self) {
        while self.ticks.next <= self.now && self.ticks.next < self.ticks.alarm {
            self.ticks.next += self.ticks.length;
            promises::tick(&mut self.node);
        }
    }

    /// Delivers a due tick, at which a timeout may expire. After a pause, the server gets only this
    /// one, and misses the later ones.
    pub fn tick_if_due(&mut self) {
        if self.ticks.next <= self.now {
            self.ticks.next = self.now + self.ticks.length;
            promises::tick(&mut self.node);
            self.report_deliveries();
            self.end_group_commit();
            self.resume_follower();
        }
    }

    /// Sets the alarm to the tick at which the library's next timeout expires.
    pub fn set_alarm(&mut self) {
        let raft = &self.node.raft;
        let left = if self.leads() {
            let until_quorum_check = raft.election_timeout() - raft.election_elapsed;
            until_quorum_check.min(raft.heartbeat_timeout() - raft.heartbeat_elapsed())
        } else if raft.promotable() {
            raft.randomized_election_timeout().saturating_sub(raft.election_elapsed)
        } else {
            raft.election_timeout()
        };
        self.ticks.alarm = self.ticks.next + self.ticks.length * left.saturating_sub(1) as u32;
    }

    /// Returns the time of the next alarm, batch to apply, or end of a background read. Returns
    /// `None` while the synchronous loop waits for the disk. A busy application only wakes up when
    /// it is free again.
    pub fn next_wake_up(&self) -> Option<Instant> {
        let others =
            [self.batches.front().map(|batch| batch.due), self.node.store().end_of_fetch()];
        let earliest = || others.into_iter().flatten().fold(self.ticks.alarm, Instant::min);
        self.busy_until.or(self.unfinished.is_none().then(earliest))
    }
}
