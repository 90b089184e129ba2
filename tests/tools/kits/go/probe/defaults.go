// Notes what depends on the version of Go in go.mod.

package main

import "time"

func noteDefaults() {
	// Before Go 1.23, a tick that nobody has read survives Reset.
	timer := time.NewTimer(time.Millisecond)
	time.Sleep(20 * time.Millisecond)
	timer.Reset(time.Hour)
	select {
	case <-timer.C:
		note("stale tick: true")
	default:
		note("stale tick: false")
	}

	// Before Go 1.21, this recovers nil.
	defer func() { note("nil panic:", recover() == nil) }()
	panic(nil)
}
