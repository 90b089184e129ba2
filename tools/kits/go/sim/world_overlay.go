// Connects this package to the changed runtime.

//go:build whitewater_runtime

package sim

import "runtime"

func init() {
	runtime.GOMAXPROCS(1) // or the runtime would keep trying to follow the machine
	newWorld = func(seed uint64, interrupt func(pc uintptr)) world {
		return runtime.NewWorld(seed, interrupt)
	}
	runtime.BeforeExit = func(panicked any) {
		if n := current.Load(); n != nil {
			n.beforeExit(panicked)
		}
	}
}
