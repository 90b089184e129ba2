// Errors of the stores that the library is written to survive. Whitewater's own faults of a disk
// halt the server, so the library never sees those.

package main

import (
	"errors"
	"math/rand"
	"strings"
	"time"
)

var errStore = errors.New("the store has failed, and nothing has changed")

// isStoreError returns true if err comes from errStore. It compares the texts, because LogCache
// quotes the error instead of wrapping it.
func isStoreError(err error) bool {
	return err != nil && strings.Contains(err.Error(), errStore.Error())
}

// One in this many calls fails. A server writes its log far more often than anything else.
const oddsForLog, oddsForOthers = 100, 20

// storeErrors makes random calls of the stores fail during the first 20 s after a start. Then the
// errors stop, so that the cluster can recover.
type storeErrors struct{ end time.Time }

func (e *storeErrors) begin() { e.end = time.Now().Add(20 * time.Second) }

// oneIn returns errStore for one in `odds` calls, and otherwise nil.
func (e *storeErrors) oneIn(odds int) error {
	if time.Now().Before(e.end) && rand.Intn(odds) == 0 {
		return errStore
	}
	return nil
}
