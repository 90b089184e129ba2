//! The clock of a server, and how it relates to the microseconds of the harness.

use std::cell::{Cell, OnceCell};
use std::time::{Duration, Instant};

use crate::abi;

/// The latest time that the harness accepts, in microseconds.
const NEVER: u64 = (1 << 61) - 1;

pub(crate) struct Clock {
    /// The time that the library sees when the harness's is 0, counted from 1970.
    epoch: Duration,
    /// The `Instant` at the harness's time 0. It is set late, because `Instant::now` reads this
    /// clock only while the server is running.
    origin: OnceCell<Instant>,
    elapsed: Cell<Duration>,
    /// The speed of the clock: the shortest election timeout in the library's nanoseconds, and in
    /// the harness's microseconds. It is `None` unless the library's timeout is fixed.
    scale: Option<(u128, u128)>,
}

impl Clock {
    /// Gives each start another epoch within a millisecond. So seeds that a library takes from the
    /// clock differ, and servers still agree about the time of day.
    pub fn new(from: &abi::Start, fixed_timeout: Option<Duration>) -> Self {
        const YEAR_2000: u64 = 946_684_800;
        let timeout_us = u128::from(from.election_timeout_min_ms) * 1000;
        Self {
            epoch: Duration::new(YEAR_2000, (from.seed % 1_000_000) as u32),
            origin: OnceCell::new(),
            elapsed: Cell::default(),
            scale: fixed_timeout.map(|fixed| (fixed.as_nanos().max(1), timeout_us)),
        }
    }

    /// Sets the clock, which reads 0 before the first call. Call it only while the server runs.
    pub fn set(&self, now_us: u64) {
        self.origin();
        self.elapsed.set(self.duration(now_us));
    }

    /// Moves the clock past any likely deadline. Call it only once the server has ended.
    pub fn skip_a_day(&self) {
        self.elapsed.set(self.elapsed.get() + Duration::from_secs(86_400));
    }

    fn origin(&self) -> Instant {
        *self.origin.get_or_init(Instant::now)
    }

    /// Returns the same as `Instant::now`, but faster.
    pub fn now(&self) -> Instant {
        self.origin() + self.elapsed.get()
    }

    pub fn since_1970(&self) -> Duration {
        self.epoch + self.elapsed.get()
    }

    /// Converts microseconds of the harness to a duration on the library's clock.
    pub fn duration(&self, us: u64) -> Duration {
        let Some((library, harness)) = self.scale else { return Duration::from_micros(us) };
        Duration::from_nanos((u128::from(us) * library).div_ceil(harness) as u64)
    }

    /// Returns the harness's time at this instant. Rounds up, so that a tick never comes too early.
    /// Never returns 0, because the harness reads that as "not set".
    pub fn harness_us_at(&self, instant: Instant) -> u64 {
        let span = instant.saturating_duration_since(self.origin());
        let us = match self.scale {
            None => span.saturating_add(Duration::from_nanos(999)).as_micros(),
            Some((library, harness)) => span.as_nanos().saturating_mul(harness).div_ceil(library),
        };
        us.clamp(1, NEVER.into()) as u64
    }
}
