"""A server's clock, and how its seconds relate to Whitewater's microseconds."""
from ._checked import NUMBER_LIMIT
from ._mistakes import mistake

YEAR_2000 = 946_684_800.0
# Within one callback, the clock stands still for the first number of readings. Beyond the second, a
# loop that waits for a clock without a step is reported as a mistake.
FROZEN_READINGS, MOST_READINGS = 100, 200_000


class Clock:
    def __init__(self, seed: int, scale: float, step: float) -> None:
        # n1 and n2 start at the same moment. If both called random.seed(time.time()), they would
        # draw the same election timeouts. So each clock is ahead by up to a millisecond.
        self.now = self.epoch = YEAR_2000 + seed % 1000 / 1e6
        self.scale, self.step, self.readings = scale, step, 0

    def duration(self, microseconds: int) -> float:
        return microseconds * self.scale / 1e6

    def advance_to(self, microseconds: int) -> None:
        self.now = max(self.now, self.epoch + self.duration(microseconds))

    def read(self) -> float:
        """Returns the time for the library, and advances it by `step` if a loop polls it."""
        self.readings += 1
        if self.readings > FROZEN_READINGS:
            self.now += self.step
            if self.readings > MOST_READINGS and not self.step:
                mistake("this loop waits for the clock, which stands still during a call; use "
                        "`await asyncio.sleep()` in it, or pass clock_step=0.001 to Raft()")
        return self.now

    def microseconds(self, time: float) -> int:
        return int(min(max(0, (time - self.epoch) * 1e6 / self.scale), NUMBER_LIMIT - 1))

    def just_after(self, time: float) -> int:
        """Returns when to wake up, so that `now > deadline` holds despite rounding."""
        return min(self.microseconds(time + 5e-7) + 1, NUMBER_LIMIT - 1)
