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

// library knows the code under test, which is the only code in which goroutines yield and stall.
// Other packages initialize themselves lazily, or run only if logging is on, so interrupting them
// would make two runs of a seed differ.
type library struct {
	isWhole bool             // the library is an entire server, run by package whole
	paths   []string         // its packages' import paths, escaped as in function names
	places  map[uintptr]bool // by code address: whether it is in the library
	recent  [1024]struct {   // caches `places`, which each lock and channel consults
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
		l.paths = append(l.paths, name)
		if l.isWhole {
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

// importPathOf undoes the escaping in function names: "example.com/nats%2ego" becomes
// "example.com/nats.go".
func importPathOf(name string) string { return strings.ReplaceAll(name, "%2e", ".") }

// has returns true if the code at pc belongs to the library.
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
		for _, root := range l.paths {
			isInside = isInside || strings.HasPrefix(name, root+"/") ||
				strings.HasPrefix(importPathOf(name), root+"/")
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

// An interrupter holds the state that decides when a server's goroutines yield or stall.
type interrupter struct {
	library *library
	random  uint64
	places  int         // the library's lock and channel operations in this event
	sites   *siteStalls // nil unless the server runs under package whole
}

// Computing takes no simulated time, so a loop that polls without sleeping would never let time
// advance. After every busyPlaces operations on locks and channels in one event, a goroutine
// therefore sleeps for busyStall.
const busyPlaces, busyStall = 2000, 2 * time.Millisecond

const (
	million     = 1e6 // the scenario's chances are in parts per million
	stallScales = 8   // a stall's random length is halved fewer times than this
)

// interrupt may make the calling goroutine yield or stall, before it uses a lock or channel at pc.
func (n *Node) interrupt(pc uintptr) {
	if n.isInStatus { // NoteRole must not change the schedule
		return
	}
	if !n.library.has(pc) {
		return
	}
	// Don't count Recover's reading of a long log as a busy loop.
	if n.HasFiles() && n.disk.IsFaultless {
		return
	}
	n.places++
	if n.places%busyPlaces == 0 {
		n.stall(busyStall, pc)
		return
	}
	if n.library.isWhole {
		n.interruptWhole()
		return
	}
	if n.YieldPPM+n.StallPPM == 0 || n.server == nil {
		return
	}
	if chance := n.draw(million); chance < n.StallPPM {
		// Short stalls are the most frequent, but long ones let a message arrive in between.
		length := n.draw(uint64(n.LongestStall))
		halvings := n.draw(stallScales)
		n.stall(time.Duration(length>>halvings)+1, pc)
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
