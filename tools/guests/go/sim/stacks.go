// Explains a server that is stuck.

package sim

import (
	"fmt"
	"os"
	"runtime"
	"sort"
	"strings"
	"syscall"
	"time"
)

// waiters are goroutines with the same state and stack.
type waiters struct {
	state  string
	places []string
	count  int
	since  int64 // of the first one
}

// isSuspect returns true for a wait that an idle server doesn't have.
func (w *waiters) isSuspect() bool {
	return !strings.HasPrefix(w.state, "select") && !strings.HasPrefix(w.state, "chan receive") &&
		w.state != "sleep" && w.state != "sync.Cond.Wait"
}

func (w *waiters) describe(waited time.Duration) string {
	who, places := "1 goroutine", w.places
	if w.count > 1 {
		who = fmt.Sprint(w.count, " goroutines")
	}
	const mostPlaces = 4
	if len(places) > mostPlaces {
		places = places[:mostPlaces]
	}
	return fmt.Sprintf("%s in %s for %v: %s\n", who, w.state, waited.Round(time.Millisecond),
		strings.Join(places, "\n    called by "))
}

// Stacks lists the goroutines that have waited for longer than any election timeout. The holder of
// a lock is among them, because it has waited at least as long as those who want the lock.
func (d *driver) Stacks() string {
	groups := map[string]*waiters{}
	var all []*waiters
	d.world.Visit(func(state string, since int64, stack []uintptr) {
		places := placesOf(stack)
		if time.Duration(d.now-since) <= d.ElectionTimeoutMax || len(places) == 0 {
			return
		}
		key := fmt.Sprint(state, places)
		if groups[key] == nil {
			groups[key] = &waiters{strings.TrimSuffix(state, " (durable)"), places, 0, since}
			all = append(all, groups[key])
		}
		if groups[key].count++; since < groups[key].since {
			groups[key].since = since
		}
	})
	sort.Slice(all, func(i, j int) bool {
		a, b := all[i], all[j]
		if a.isSuspect() != b.isSuspect() {
			return a.isSuspect()
		}
		return a.since < b.since || a.since == b.since && fmt.Sprint(*a) < fmt.Sprint(*b)
	})
	text := ""
	for _, each := range all {
		text += each.describe(d.clock.fromWorld(time.Duration(d.now - each.since)))
	}
	return text
}

// placesOf leaves out the frames of Go's runtime and of this module.
func placesOf(stack []uintptr) (places []string) {
	for frames, hasMore := runtime.CallersFrames(stack), len(stack) > 0; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch root, _, _ := strings.Cut(packageOf(frame.Function), "/"); root {
		case "runtime", "internal", "sync", "time", "reflect", "whitewater", "":
		default:
			places = append(places, placeOf(frame))
		}
	}
	return places
}

// watchForEndlessLoops ends the program if one event computes for seconds. It prints what a panic
// would, so that Whitewater names the function.
func watchForEndlessLoops() {
	const longest = 3 * time.Second
	for event, began := uint64(0), processorTime(); ; time.Sleep(longest / 4) {
		n := current.Load()
		if n == nil || events.Load() != event {
			event, began = events.Load(), processorTime()
		} else if processorTime()-began > longest {
			fmt.Fprintf(os.Stderr, "fatal error: a goroutine never blocks\n\ngoroutine of n%d:\n", n.ID)
			n.world.Visit(printIfRunning)
			os.Exit(2)
		}
	}
}

func printIfRunning(state string, _ int64, stack []uintptr) {
	if state != "" {
		return
	}
	for _, place := range placesOf(stack) {
		function, line, _ := strings.Cut(place, " ")
		fmt.Fprintf(os.Stderr, "%s()\n\t%s\n", function, line)
	}
}

func processorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
