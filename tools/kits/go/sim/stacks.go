// Explains a server that is stuck.

//go:build go1.27

package sim

import (
	"fmt"
	"runtime"
	"sort"
	"strings"
	"time"
)

// A goroutineGroup holds the blocked goroutines that have the same state and stack.
type goroutineGroup struct {
	state  string
	places []string
	count  int
	since  int64 // when the longest wait among them began
}

// isSuspect returns true if the goroutines wait for something that those of an idle server don't,
// such as a lock, or room in a channel.
func (w *goroutineGroup) isSuspect() bool {
	return !strings.HasPrefix(w.state, "select") && !strings.HasPrefix(w.state, "chan receive") &&
		w.state != "sleep" && w.state != "sync.Cond.Wait"
}

func (w *goroutineGroup) describe(waited time.Duration) string {
	const mostPlaces = 4
	who, places := "1 goroutine", w.places[:min(len(w.places), mostPlaces)]
	if w.count > 1 {
		who = fmt.Sprint(w.count, " goroutines")
	}
	who += " in " + w.state
	if waited = waited.Round(time.Millisecond); waited > 0 {
		who += fmt.Sprint(" for ", waited)
	}
	return fmt.Sprintf("%s: %s\n", who, strings.Join(places, "\n    called by "))
}

// Stacks lists the goroutines that have waited for longer than any election timeout. The holder of
// a lock is among them, because it has waited at least as long as those who want the lock.
func (d *driver) Stacks() string {
	// d.now is the time of the server's last event. If no timer is due soon, that may be long ago,
	// and any wait may have been long.
	nextTick := d.clock.epoch + int64(d.clock.toWorld(d.status.NextTick))
	knowsTime := d.status.NextTick != 0 && time.Duration(nextTick-d.now) <= 2*d.ElectionTimeoutMax
	groups := map[string]*goroutineGroup{}
	var sorted []*goroutineGroup
	d.world.Visit(func(state string, since int64, stack []uintptr) {
		places := placesOf(stack)
		if knowsTime && time.Duration(d.now-since) <= d.ElectionTimeoutMax || len(places) == 0 {
			return
		}
		key := fmt.Sprint(state, places)
		if groups[key] == nil {
			groups[key] = &goroutineGroup{strings.TrimSuffix(state, " (durable)"), places, 0, since}
			sorted = append(sorted, groups[key])
		}
		groups[key].count++
		groups[key].since = min(groups[key].since, since)
	})
	sort.Slice(sorted, func(i, j int) bool {
		a, b := sorted[i], sorted[j]
		if a.isSuspect() != b.isSuspect() {
			return a.isSuspect()
		}
		return a.since < b.since || a.since == b.since && fmt.Sprint(*a) < fmt.Sprint(*b)
	})
	text := ""
	for _, group := range sorted {
		text += group.describe(d.clock.fromWorld(time.Duration(d.now - group.since)))
	}
	return text
}

// placesOf describes each frame of a stack, except for those of Go's runtime and of this kit.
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
