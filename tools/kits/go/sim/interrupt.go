// Decides where goroutines yield and stall.

package sim

import (
	"fmt"
	"math/bits"
	"path"
	"reflect"
	"runtime"
	"strings"
	"time"
)

// library knows which code may be interrupted. Other packages initialize themselves lazily, or run
// only if the log is on, so their places would differ between two runs of a seed.
type library struct {
	isWhole bool             // it is a whole server
	paths   []string         // of its packages, as the names of functions have them
	places  map[uintptr]bool // true for those in the library
	recent  [1024]struct {   // a cache for places, because each lock and channel asks
		pc       uintptr
		isInside bool
	}
}

// add includes the packages of these functions, which come from this field of the Adapter.
func (l *library) add(field string, functions ...any) error {
	l.places = map[uintptr]bool{}
	for _, function := range functions {
		value := reflect.ValueOf(function)
		if value.Kind() != reflect.Func || value.IsNil() {
			return fmt.Errorf("%s must be a function of the library, not %T", field, function)
		}
		name := packageOf(runtime.FuncForPC(value.Pointer()).Name())
		if l.paths = append(l.paths, name); l.isWhole {
			l.paths = append(l.paths, moduleOf(importPathOf(name)))
		}
	}
	return nil
}

// packageOf returns "example.com/raft" for "example.com/raft.(*Raft).run".
func packageOf(function string) string {
	slash := strings.LastIndex(function, "/") + 1
	name, _, _ := strings.Cut(function[slash:], ".")
	return function[:slash] + name
}

// importPathOf returns "example.com/nats.go" for "example.com/nats%2ego", as functions call it.
func importPathOf(name string) string { return strings.ReplaceAll(name, "%2e", ".") }

func (l *library) has(pc uintptr) bool {
	slot := &l.recent[pc%uintptr(len(l.recent))]
	if slot.pc != pc {
		slot.pc, slot.isInside = pc, l.lookUp(pc)
	}
	return slot.isInside
}

func (l *library) lookUp(pc uintptr) bool {
	isInside, ok := l.places[pc]
	if !ok {
		name := packageOf(frameAt(pc).Function) + "/"
		for _, each := range l.paths {
			isInside = isInside || strings.HasPrefix(name, each+"/") ||
				strings.HasPrefix(importPathOf(name), each+"/")
		}
		l.places[pc] = isInside
	}
	return isInside
}

func frameAt(pc uintptr) runtime.Frame {
	frame, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	return frame
}

// placeOf returns "raft.(*Raft).run raft.go:12".
func placeOf(frame runtime.Frame) string {
	return fmt.Sprintf("%s %s:%d", path.Base(frame.Function), path.Base(frame.File), frame.Line)
}

type interrupter struct {
	library *library
	random  uint64
	places  int         // that the goroutines have passed in this event
	sites   *siteStalls // of a whole server
}

// Simulated work takes no time, so a loop that polls without a pause would never end. It pays for
// each of these batches of places with a stall.
const busyPlaces, busyStall = 2000, 2 * time.Millisecond

// interrupt is called by a goroutine before it uses a lock or a channel.
func (n *Node) interrupt(pc uintptr) {
	if !n.library.has(pc) {
		return
	}
	if n.HasFiles() && n.disk.IsFaultless { // Recover reads a long log, which is no polling
		return
	}
	if n.places++; n.places%busyPlaces == 0 {
		n.stall(busyStall, pc)
	} else if n.library.isWhole {
		n.interruptWhole()
	} else if n.YieldPPM+n.StallPPM == 0 || n.server == nil {
		return
	} else if chance := n.draw(1e6); chance < n.StallPPM {
		// Short stalls are the most frequent, but long ones let a message arrive in between.
		n.stall(time.Duration(n.draw(uint64(n.LongestStall))>>n.draw(8))+1, pc)
	} else if chance < n.StallPPM+n.YieldPPM {
		n.world.Yield()
	}
}

func (n *Node) stall(duration time.Duration, pc uintptr) {
	place := ""
	if n.IsRecorded {
		place = placeOf(frameAt(pc))
	}
	n.harness.Stall(n.clock.fromWorld(duration), place)
	time.Sleep(duration)
}

// draw returns a number below limit, from Knuth's linear congruential generator.
func (i *interrupter) draw(limit uint64) uint64 {
	i.random = i.random*6364136223846793005 + 1442695040888963407
	number, _ := bits.Mul64(i.random, limit)
	return number
}
