// The clock and the stalls of a server that package whole runs.

//go:build go1.27

package sim

import (
	"cmp"
	"runtime/debug"
	"strings"
	"time"
)

// network is the TCP stack of a server under package whole. Its methods don't block, so the event
// loop can call them.
type network interface {
	Receive(from uint64, segment []byte)
	PeerEnded(peer, incarnation uint64)
	Flush()
}

// flushStreams sends what the server has written in this event.
func (n *Node) flushStreams() {
	if n.network != nil && !n.hasEnded {
		n.network.Flush()
	}
}

// Under package whole, the clock advances by these amounts within an event. Otherwise, two Raft
// groups that seed their names from the clock would get the same name. Reading the clock and
// writing the log take no time, because a logger may do both only while the run is recorded.
const (
	// For each goroutine switch, and each lock or channel operation.
	timeOfStep     = int64(time.Nanosecond)
	timeOfFileCall = int64(time.Microsecond)
)

// A callSite is a code address with its three nearest callers. etcd takes the same lock in the same
// helper for each put and for each compaction, so only the callers tell the rare use from the
// frequent one.
type callSite [4]uintptr

// siteStalls records when each callSite was last reached, so that stalls favor rare code, as
// failpoints do. If each visit had the same chance, nearly all stalls would hit the locks of
// heartbeats, and a lock that a compaction takes once would get none.
type siteStalls struct {
	lastVisit map[callSite]*int64 // on the server's clock
	stack     [32]uintptr         // room for return addresses
}

// interruptWhole may stall or yield before a lock or a channel in the server's code.
func (n *Node) interruptWhole() {
	n.world.Spend(timeOfStep)
	n.mayStall()
	if n.YieldPPM > 0 && n.draw(million) < n.YieldPPM {
		n.world.Yield()
	}
}

// beforeFileCall advances the clock, and may stall the goroutine before a system call. So other
// goroutines can act between a write and a rename.
func (n *Node) beforeFileCall() {
	n.world.Spend(timeOfFileCall)
	n.mayStall()
}

// mayStall stalls the goroutine at random, and more likely at a place that is seldom reached.
func (n *Node) mayStall() {
	if n.StallPPM == 0 {
		return
	}
	here, ok := n.currentSite()
	if ok && n.draw(million*fullWeight) < n.StallPPM*n.stallWeightOf(here) {
		// Half of the stalls keep their full random length, so that they can outlast a periodic
		// flush.
		length := n.draw(uint64(n.LongestStall))
		halvings := n.draw(2) * n.draw(stallScales)
		n.stall(time.Duration(length>>halvings)+1, here[0])
	}
}

// fullWeight is the weight of a callSite that gets the scenario's full chance of a stall.
const fullWeight = 1000

// stallWeightOf records a visit, and returns its chance of a stall, in thousandths of the full
// chance. That grows with the time since the last visit, and is full after two election timeouts.
func (n *Node) stallWeightOf(here callSite) uint64 {
	period := 2 * int64(n.ElectionTimeoutMin)
	last := n.sites.lastVisit[here]
	if last == nil {
		last = new(int64)
		n.sites.lastVisit[here] = last
	}
	passed := n.now - *last
	*last = n.now
	return uint64(min(passed, period) * fullWeight / period)
}

// currentSite returns the callSite of the innermost frame in the server's own code, if there is
// one.
func (n *Node) currentSite() (here callSite, ok bool) {
	stack := n.sites.stack[:n.world.Callers(n.sites.stack[:])]
	for i, pc := range stack {
		if n.library.has(pc) {
			copy(here[:], stack[i:])
			return here, true
		}
	}
	return here, false
}

// moduleOf returns the path of the module that has a package, or without modules, the package.
func moduleOf(name string) string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return name
	} else if name == "main" {
		name = info.Path
	}
	longest := ""
	for _, module := range append(info.Deps, &info.Main) {
		if strings.HasPrefix(name+"/", module.Path+"/") && len(module.Path) > len(longest) {
			longest = module.Path
		}
	}
	return cmp.Or(longest, name)
}
