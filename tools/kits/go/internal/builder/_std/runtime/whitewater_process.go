// Lets package whole run the entire program as one simulated server.

package runtime

import "unsafe"

// Package whole defines these two, so the linker sets them before any package is initialized. They
// are nil in other adapters, which therefore share this runtime in Go's build cache.
var (
	//go:linkname wwInitializer
	wwInitializer func(initialize func(), environment []string)
	//go:linkname wwRunner
	wwRunner func(main func())
)

// IsWhole returns true if this process runs a single, unchanged server under package whole.
//
//go:nosplit
func IsWhole() bool { return wwRunner != nil }

// wwTasks holds the packages' init tasks for wwInitialize. Its closure can't capture them, because
// closures in the runtime must not escape to the heap.
var wwTasks []*initTask

func wwInitialize(tasks []*initTask) {
	if !IsWhole() {
		doInit(tasks)
		return
	}
	wwTasks = tasks
	unlockOSThread() // otherwise, each switch of goroutines would also switch threads
	wwInitializer(func() { doInit(wwTasks) }, environ())
	lockOSThread()
}

func wwMain() {
	if IsWhole() {
		wwRunner(main_main)
	} else {
		main_main()
	}
}

// wwKept is the result of the next NewWorld, unless it is nil.
var wwKept *World

// Keep makes the next NewWorld go on with the goroutines, channels, and timers of this one.
func (w *World) Keep() { wwKept = w }

// Spend advances the clock, and returns its reading.
func (w *World) Spend(nanoseconds int64) int64 {
	w.bubble.now += nanoseconds
	return w.bubble.now
}

// Callers fills stack with return addresses. It follows frame pointers, so it is fast enough for
// each lock, but it misses inlined calls.
//
//go:noinline
func (w *World) Callers(stack []uintptr) int {
	return fpTracebackPCs(unsafe.Add(nil, getfp()), stack)
}

// wwHidesCollector returns true for a goroutine of a server under package whole. The garbage
// collector runs at other moments in each run, so its finalizers and its statistics must not reach
// the server.
func wwHidesCollector() bool { return IsWhole() && wwOf(getg()) != nil }

// ExitCode is the argument of os.Exit, for BeforeExit.
var ExitCode int
