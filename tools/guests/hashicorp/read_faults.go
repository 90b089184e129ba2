// Reads from the adapter's own log store that block or fail.

package main

import (
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
)

// After a start, this many reads find nothing in the disk's cache.
const coldReads = 32

// One in this many reads fails unless the server leads. A follower reads far less than a leader.
const oddsForFollowers = 4

// readFaults does nothing until beginReadFaults, so it spares NewRaft.
type readFaults struct {
	server         *server
	delays, errors randomFaults
	cold           int  // how many of the next reads are slow
	isBusy         bool // each read takes a moment
}

func (s *server) beginReadFaults() {
	f := &s.log.reads
	f.server = s
	if s.Options["log-reads"] == "slow" {
		f.delays.begin()
		if s.Incarnation > 1 {
			f.cold = coldReads
		}
	}
	if s.Options["read-errors"] == "on" {
		f.errors.begin()
	}
}

// begin may block before a read, or return its error.
func (f *readFaults) begin(index uint64) error {
	if f.server == nil {
		return nil
	}
	if f.cold > 0 {
		f.cold--
		f.delays.delay(1, 2*longestWrite)
	} else if f.isBusy {
		time.Sleep(f.server.HeartbeatInterval / 1000)
	}
	f.delays.delay(oddsForLog, longestWrite)

	library, odds := f.server.raft, oddsForFollowers
	if library.State() == raft.Leader {
		odds = oddsForLog
	}
	// The library panics on purpose if it can't read an entry that it is about to apply.
	if isDue := *lastAppliedOf(library) < index && index <= *commitIndexOf(library); isDue {
		return nil
	}
	if f.errors.strikes(odds) {
		sim.NoteFault("GetLog returned an error for entry %d", index)
		return errStore
	}
	return nil
}

// end may block after a read, so the library gets an entry that has been removed since.
func (f *readFaults) end() { f.delays.delay(oddsForLog, longestWrite) }
