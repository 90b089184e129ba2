// Runs code in simulated time without Whitewater, so that an adapter can learn about its library.

package sim

import (
	"sync/atomic"
	"time"

	"whitewater/ww"
)

// Rehearse runs f and the goroutines that it starts in simulated time, and then ends them all. It
// gives the same run each time. It returns false if f hasn't returned within the limit, or if the
// program wasn't built by whitewater-go. Call it before Main, or in its place.
func Rehearse(limit time.Duration, f func()) (hasReturned bool) {
	if newWorld == nil {
		return false
	}
	operations := 0
	w := newWorld(1, func(uintptr) {
		if operations++; operations%busyPlaces == 0 {
			time.Sleep(busyStall)
		}
	})
	defer w.Kill()
	var running atomic.Pointer[Node]
	running.Store(&Node{Start: &ww.Start{ID: 1}, world: w})
	defer running.Store(nil)
	go watchForEndlessLoops(&running)
	for now := int64(year2000); now != 0 && now < year2000+int64(limit) && !hasReturned; {
		events.Add(1)
		w.Enter(now)
		if now == year2000 {
			go func() { f(); hasReturned = true }()
		}
		for operations = 0; w.HasWork(); {
			w.RunOne()
		}
		now = w.Leave()
	}
	return hasReturned
}
