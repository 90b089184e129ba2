// The scheduler of a simulated server. hooks.go says where Go's own code calls this file.
//
// A world extends a bubble of testing/synctest, which has a clock and timers, and which `go`
// inherits. A goroutine of a world that becomes runnable waits in the world's queue, so Go's
// scheduler never knows more than one. That one keeps its turn while it is preempted, in a system
// call, or waiting for the collector, so none of these can change the order. The program has one
// processor, so nothing here needs a lock.

package runtime

import "unsafe"

// A World holds the goroutines, the clock, the timers, and the random numbers of one server. The
// goroutine that calls its methods is the driver. A turn is the time for which one of the server's
// goroutines runs, until it blocks, yields, or ends.
type World struct {
	bubble  synctestBubble
	queue   gQueue
	driver  guintptr
	turns   uint64
	program wwStream // for math/rand and crypto/rand
	choices wwStream // for the next goroutine, select, and timers that are due together

	interrupt  func(pc uintptr)
	refuse     func(call string) // rejects a call that bypasses the simulated disk; nil without one
	insertions wwInsertions
	pools      map[unsafe.Pointer]*[]any
}

// wwGoroutine holds the simulation's fields in the runtime's struct g, which is a goroutine.
type wwGoroutine struct {
	hasYielded   bool  // it may run again only once RunOne picks it
	isUnobserved bool  // its system calls go straight to the kernel
	since        int64 // the simulated time at which it last stopped running
	semaphore    *uint32
	condition    *notifyList
}

// NewWorld returns the scheduler for one server, whose goroutines call interrupt before each
// operation on a lock or a channel. pc is the address of that operation.
func NewWorld(seed uint64, interrupt func(pc uintptr)) *World {
	w := wwKept
	if wwKept = nil; w == nil {
		w = &World{}
		w.bubble.id, w.bubble.world, w.bubble.active = bubbleGen.Add(1), w, 1
	}
	w.program, w.choices, w.interrupt = wwStream(wwMix(seed)), wwStream(wwMix(^seed)), interrupt
	return w
}

// Enter sets the server's clock, and makes the caller one of its goroutines until Leave. The caller
// may then start and wake goroutines, but it must not block.
func (w *World) Enter(now int64) {
	w.bubble.now = now
	w.driver.set(getg())
	getg().bubble, getg().ww.hasYielded = &w.bubble, false
}

// Leave undoes Enter, and returns the time of the server's next timer, or 0.
func (w *World) Leave() (next int64) {
	timers := &w.bubble.timers
	timers.lock()
	timers.adjust(w.bubble.now, true) // drops stopped timers, which would cause a needless tick
	timers.unlock()
	getg().bubble = nil
	return timers.wakeTime()
}

// HasWork fires the timers that are due, and returns true if some goroutine can run.
func (w *World) HasWork() bool {
	if due := w.bubble.timers.wakeTime(); due != 0 && due <= w.bubble.now {
		driver := getg()
		systemstack(func() {
			driver.m.curg = nil // the timers must not run as part of the calling goroutine
			w.bubble.timers.check(w.bubble.now, &w.bubble)
			driver.m.curg = driver
		})
	}
	return !w.queue.empty()
}

// RunOne lets a random goroutine run until it blocks, yields, or ends. REQUIRES: HasWork().
func (w *World) RunOne() {
	w.turns++
	const mostCandidates = 64 // so that a long queue takes no quadratic time
	for skip := w.choices.next() % uint64(min(w.queue.size, mostCandidates)); skip > 0; skip-- {
		w.queue.pushBack(w.queue.pop())
	}
	next := w.queue.pop()
	next.ww.hasYielded = false
	gopark(func(_ *g, next unsafe.Pointer) bool {
		wwHandOver((*g)(next))
		return true
	}, unsafe.Pointer(next), waitReasonSynctestRun, traceBlockSynctest, 0)
}

// Yield pauses the calling goroutine, which stays runnable, so that another one can be chosen.
func (w *World) Yield() {
	mcall(func(gp *g) {
		casgstatus(gp, _Grunning, _Grunnable)
		dropg()
		wwEndTurn(gp)
		wwOf(gp).queue.pushBack(gp)
		schedule()
	})
}

//go:nosplit
func wwOf(gp *g) *World {
	if gp.bubble == nil {
		return nil
	}
	return gp.bubble.world
}

// wwHoldsBack puts a server's runnable goroutine into that server's queue instead of Go's, and
// returns true. It makes an exception for the goroutine that was chosen to run.
func wwHoldsBack(gp *g) bool {
	w := wwOf(gp)
	if w == nil || !gp.ww.hasYielded {
		return false
	}
	w.queue.pushBack(gp)
	return true
}

// wwIsBlocked returns true if only its own simulated server can wake a goroutine that waits for
// this reason.
func wwIsBlocked(reason waitReason) bool {
	switch reason {
	case waitReasonSleep, waitReasonSelect, waitReasonSelectNoCases, waitReasonSynctestSelect,
		waitReasonChanReceive, waitReasonChanReceiveNilChan, waitReasonSynctestChanReceive,
		waitReasonChanSend, waitReasonChanSendNilChan, waitReasonSynctestChanSend,
		waitReasonSyncMutexLock, waitReasonSyncRWMutexLock, waitReasonSyncRWMutexRLock,
		waitReasonSyncCondWait, waitReasonSyncWaitGroupWait, waitReasonSynctestWaitGroupWait:
		return true
	}
	return false
}

// wwWillPark ends the program if the goroutine is about to block where nothing could wake it: on
// real I/O, or within the adapter's Status, which the scheduler itself calls.
func wwWillPark(reason waitReason) {
	switch w := wwOf(getg()); {
	case w == nil:
	case reason == waitReasonIOWait:
		fatal("a goroutine waits for a real socket or pipe, so use the simulated network")
	case getg() == w.driver.ptr() && wwIsBlocked(reason):
		fatal("Status must not block, so read the fields without their lock")
	}
}

func wwHasParked(gp *g) {
	if wwOf(gp) != nil && wwIsBlocked(gp.waitreason) {
		wwEndTurn(gp)
	}
}

func wwEndTurn(gp *g) {
	if w := wwOf(gp); w != nil {
		gp.ww.hasYielded, gp.ww.since = true, w.bubble.now
		if traceEnabled() {
			ready(w.driver.ptr(), 0, true)
			return
		}
		casgstatus(w.driver.ptr(), _Gwaiting, _Grunnable)
		wwHandOver(w.driver.ptr())
	}
}

// wwSuccessor is the goroutine that runs next, without a search by Go's scheduler.
var wwSuccessor guintptr

// wwHandOver makes gp the next goroutine to run, usually without Go's run queue. It does use the
// queue during a collection, so that the collector can run, and at every 64th switch, so that
// goroutines outside of simulated servers can.
func wwHandOver(gp *g) {
	w := wwOf(gp)
	if gcphase != _GCoff || w.turns%64 == 0 || w.driver.ptr().lockedm != 0 {
		runqput(getg().m.p.ptr(), gp, true)
	} else {
		wwSuccessor.set(gp)
	}
}

func wwRunSuccessor() {
	if gp := wwSuccessor.ptr(); gp != nil {
		wwSuccessor = 0
		execute(gp, true)
	}
}

// wwGosched turns runtime.Gosched within a simulated server into a Yield. It returns false if Go's
// scheduler should handle the call.
func wwGosched(pc uintptr) bool {
	w := wwOf(getg())
	// runtime.GC yields once for each span that it sweeps. If those yields switched goroutines, the
	// size of the heap would change the order of goroutines.
	if w != nil && funcname(findfunc(pc)) == "runtime.GC" {
		return false
	}
	if w != nil && getg() != w.driver.ptr() {
		w.interrupt(pc)
		w.Yield()
	}
	return w != nil
}

// InterruptWorld lets the simulation yield or stall the calling goroutine, which is about to use a
// lock or a channel at pc. It is exported for package sync.
func InterruptWorld(pc uintptr) {
	if w := wwOf(getg()); w != nil && getg() != w.driver.ptr() {
		w.interrupt(pc)
	}
}

// PoolOfWorld returns the items that the caller's simulated server has put into a sync.Pool, or nil
// outside of any. A real pool would pass them to other servers, and drop them at any collection.
func PoolOfWorld(pool unsafe.Pointer) *[]any {
	w := wwOf(getg())
	if w == nil {
		return nil
	}
	if w.pools == nil {
		w.pools = map[unsafe.Pointer]*[]any{}
	}
	items := w.pools[pool]
	if items == nil {
		items = new([]any)
		w.pools[pool] = items
	}
	return items
}
