//! Decides where tasks yield and stall.
//!
//! A task can be interrupted only where it awaits something. So each future of this crate that is
//! ready may end the task's turn: all further ones are then pending until the task has returned to
//! the executor. tokio's budget does the same, so libraries expect it.

use std::cell::Cell;

use crate::abi;
use crate::random::Random;

// Simulated work takes no time, so a loop that polls without a pause would stop the clock forever.
// So after this many steps in one event, the next task stalls. A step is a task's turn, or an await
// of a future that is ready.
const BUSY_LOOP_STEPS: u32 = 2000;
const BUSY_LOOP_STALL_US: u64 = 2000;

/// Whether a task stalls when the executor next chooses it: by chance, for certain, or not again.
#[derive(Clone, Copy)]
pub enum Resumption {
    MayStall,
    Stalls { us: u64 },
    HasStalled,
}

#[derive(Default)]
pub(crate) struct Interruptions {
    yield_ppm: u64,
    stall_ppm: u64,
    longest_stall_us: u64,
    random: Random,
    are_enabled: Cell<bool>,
    steps_in_event: Cell<u32>,
    /// Set if the running task has to end its turn. The value says how that task will resume.
    pending: Cell<Option<Resumption>>,
}

impl Interruptions {
    pub fn new(from: &abi::Start, seed: u64) -> Self {
        Self {
            yield_ppm: from.yield_ppm.into(),
            stall_ppm: from.stall_ppm.into(),
            longest_stall_us: from.longest_stall_us,
            random: Random::new(seed),
            ..Self::default()
        }
    }

    /// Lets tasks yield and stall at the scenario's rates from now on. They don't while a server
    /// starts.
    pub fn enable(&self) {
        self.are_enabled.set(true);
    }

    pub fn begin_event(&self) {
        self.steps_in_event.set(0);
    }

    pub fn is_turn_over(&self) -> bool {
        self.pending.get().is_some()
    }

    /// Draws whether the running task has to yield or stall, after it has awaited a ready future.
    pub fn after_ready_future(&self) {
        let stall = self.draw_stall().map(|us| Resumption::Stalls { us });
        let yields = self.count_step() >= BUSY_LOOP_STEPS || self.happens(self.yield_ppm);
        self.pending.set(stall.or(yields.then_some(Resumption::MayStall)));
    }

    /// Returns how the task whose turn has just ended will resume.
    pub fn end_turn(&self) -> Resumption {
        self.pending.take().unwrap_or(Resumption::MayStall)
    }

    /// Returns the microseconds for which a chosen task stalls before its turn, or `None`.
    pub fn stall_before(&self, resumption: Resumption) -> Option<u64> {
        match resumption {
            // The count is reset here, and not in `after_ready_future`. A task may await a ready
            // future, spawn its successor, and end. A stall planned for that task would be lost,
            // and a chain of such tasks would stop the clock.
            Resumption::MayStall if self.count_step() >= BUSY_LOOP_STEPS => {
                self.steps_in_event.set(0);
                Some(BUSY_LOOP_STALL_US)
            }
            Resumption::MayStall => self.draw_stall(),
            Resumption::Stalls { us } => Some(us),
            Resumption::HasStalled => None,
        }
    }

    /// Counts a step, and returns the number of earlier steps in this event.
    fn count_step(&self) -> u32 {
        self.steps_in_event.replace(self.steps_in_event.get() + 1)
    }

    fn draw_stall(&self) -> Option<u64> {
        // Short stalls are the most frequent, but long ones let a message arrive in between.
        let draw = || {
            let uniform_us = self.random.below(self.longest_stall_us);
            let halvings = self.random.below(8);
            (uniform_us >> halvings) + 1
        };
        self.happens(self.stall_ppm).then(draw)
    }

    /// Returns true with a chance of `ppm` in a million, once interruptions are enabled.
    fn happens(&self, ppm: u64) -> bool {
        ppm > 0 && self.are_enabled.get() && self.random.below(1_000_000) < ppm
    }
}
