// The clock that a server's code sees, and how it relates to Whitewater's.

package sim

import (
	"math/bits"
	"time"

	"whitewater/ww"
)

const year2000 = 946684800e9 // in nanoseconds since 1970

// A clock converts between Whitewater's time and the time that the server's code sees.
type clock struct {
	epoch          int64  // the server's time when Whitewater's is 0
	inside, actual uint64 // the rate: `inside` on the server's clock takes `actual` on Whitewater's
}

// newClock returns the clock for one start. Each start gets a different offset below a millisecond,
// so that servers that seed a generator from the clock get different seeds, but still agree about
// the time of day.
func newClock(from *ww.Start, fixedTimeout time.Duration) clock {
	const servers = 64
	c := clock{year2000 + int64(from.Seed%(1e6/servers)*servers+from.ID), 1, 1}
	if fixedTimeout > 0 {
		c.inside, c.actual = uint64(fixedTimeout), uint64(from.ElectionTimeoutMin)
	}
	return c
}

func (c clock) toWorld(d time.Duration) time.Duration { return scale(d, c.inside, c.actual) }

func (c clock) fromWorld(d time.Duration) time.Duration { return scale(d, c.actual, c.inside) }

// scale returns d * numerator / denominator. It rounds up, so that a timer is really due when the
// tick for it arrives.
func scale(d time.Duration, numerator, denominator uint64) time.Duration {
	high, low := bits.Mul64(uint64(d), numerator)
	if high >= denominator/2 && high > 0 {
		return 1 << 62 // a timer that never fires
	}
	quotient, rest := bits.Div64(high, low, denominator)
	if rest > 0 {
		quotient++
	}
	return time.Duration(quotient)
}
