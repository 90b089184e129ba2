// Keeps a server from what exists outside of all servers: the real process, and the times, timers,
// and goroutines that a package has made during its initialization.

package runtime

// LowestProcessID is the process ID outside of servers. Linux has none that high, so no real
// process shares it.
const LowestProcessID = 5_000_000

// ProcessID returns the simulated process ID of the caller's server.
//
//go:nosplit
func ProcessID() int {
	if w := wwOf(getg()); w != nil {
		return w.processID
	}
	return LowestProcessID
}

var wwInitClock int64 = 946684740e9 // one minute before the year 2000, in which each run begins

// wwTimeOfInit replaces the real clock while packages are initialized. After `var born =
// time.Now()`, a server's time.Since(born) would otherwise be negative, and differ in each process.
// Each reading takes a microsecond, so that a loop that waits for this clock ends.
func wwTimeOfInit() (seconds int64, nanoseconds int32, monotonic int64) {
	wwInitClock += 1000
	return wwInitClock / 1e9, int32(wwInitClock % 1e9), 0
}

// Refuse ends the run, and says what the calling goroutine has done. Package sim sets it.
var Refuse func(deed string)

func wwRefuse(deed string) {
	if Refuse != nil && IsObserved() {
		Refuse(deed)
	}
}

func wwUsesTimer(t *timer) {
	if !t.isFake {
		wwRefuse("uses a timer that runs in real time; create it when the server starts")
	}
}

// wwHasWoken refuses to pass work to a goroutine that Go schedules, such as a worker that an init
// function has started. A lock passes no work: a logger's goroutine may take one at any time.
func wwHasWoken(gp *g) {
	if gp.bubble == nil && wwIsBlocked(gp.waitreason) && !gp.waitreason.isMutexWait() {
		wwRefuse("wakes a goroutine that runs in real time; start it when the server starts")
	}
}
