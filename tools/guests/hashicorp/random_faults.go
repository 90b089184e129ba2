// Faults that the adapter injects itself, because a scenario can't describe them.

package main

import (
	"errors"
	"math/rand"
	"runtime"
	"strings"
	"time"

	"whitewater/sim"
)

// randomFaults strikes random calls during the first 20 s after begin. Then the faults stop, so
// that the cluster can recover. Without begin, it draws no random number.
type randomFaults struct{ end time.Time }

func (f *randomFaults) begin() { f.end = time.Now().Add(20 * time.Second) }

// strikes returns true for one in `odds` calls.
func (f *randomFaults) strikes(odds int) bool {
	return time.Now().Before(f.end) && rand.Intn(odds) == 0
}

// delay blocks one in `odds` calls for a random time up to `longest`.
func (f *randomFaults) delay(odds int, longest time.Duration) {
	if f.strikes(odds) {
		time.Sleep(time.Duration(rand.Int63n(int64(longest))))
	}
}

var errStore = errors.New("the store has failed, and nothing has changed")

// isStoreError returns true if err comes from errStore. It compares the texts, because LogCache
// quotes the error instead of wrapping it.
func isStoreError(err error) bool {
	return err != nil && strings.Contains(err.Error(), errStore.Error())
}

// One in this many calls fails. A server writes its log far more often than anything else.
const oddsForLog, oddsForOthers = 100, 20

// storeErrors are errors of the stores that the library is written to survive. Whitewater's own
// faults of a disk halt the server, so the library never sees those.
type storeErrors struct{ randomFaults }

// oneIn returns errStore for one in `odds` calls, and otherwise nil.
func (e *storeErrors) oneIn(odds int) error {
	if e.strikes(odds) {
		caller, _, _, _ := runtime.Caller(1)
		sim.NoteFault("%s returned an error", runtime.FuncForPC(caller).Name())
		return errStore
	}
	return nil
}
