// Tests the clock of a library whose election timeout is fixed.

package sim

import (
	"math"
	"testing"
	"time"

	"whitewater/ww"
)

func TestTimerIsDueAtItsTick(t *testing.T) {
	for _, fixed := range []time.Duration{0, 7 * time.Millisecond, time.Second} {
		c := newClock(&ww.Start{ElectionTimeoutMin: 150 * time.Millisecond}, fixed)
		if got := c.toWorld(150 * time.Millisecond); fixed != 0 && got != fixed {
			t.Errorf("the timeout is %v instead of %v", got, fixed)
		}
		for timer := time.Duration(1); timer < 1000*time.Hour; timer = 3*timer + 1 {
			if now := c.toWorld(c.fromWorld(timer)); now < timer {
				t.Errorf("the tick for %v comes at %v", timer, now)
			}
		}
		// The pipe rounds it up to microseconds.
		never := c.fromWorld(time.Duration(math.MaxInt64 - c.epoch))
		if never+time.Microsecond < 100_000*time.Hour {
			t.Errorf("with a timeout of %v, the latest timer is due at %v", fixed, never)
		}
	}
}

func TestServersWithOneSeedGetDifferentEpochs(t *testing.T) {
	first, second := newClock(&ww.Start{ID: 1, Seed: 9}, 0), newClock(&ww.Start{ID: 2, Seed: 9}, 0)
	if apart := time.Duration(second.epoch - first.epoch); apart == 0 || apart.Abs() > 1e6 {
		t.Errorf("they are %v apart", apart)
	}
}
