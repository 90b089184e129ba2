// Connects this package to the changed runtime.

//go:build whitewater_runtime

package sim

import (
	"runtime"
	"syscall"
)

func init() {
	runtime.GOMAXPROCS(1) // also stops Go from adjusting it to the machine later
	newWorld = func(seed uint64, interrupt func(pc uintptr)) world {
		return runtime.NewWorld(seed, interrupt)
	}
	syscall.Observer = answerCall
	runtime.Refuse = refuse
	runtime.BeforeExit = func(panicked any) {
		if n := current.Load(); n != nil {
			if runtime.IsObserved() { // a goroutine of the server is exiting, not Status or the kit
				if n.library.isWhole && panicked == nil {
					n.exit(runtime.ExitCode)
				}
				n.haltIfDiskHasFailed(panicked)
			}
			runtime.PauseObserver() // the counters of coverage go to a real file
			n.beforeExit(panicked)
		}
	}
}
