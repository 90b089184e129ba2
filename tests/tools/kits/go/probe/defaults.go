// Notes what depends on the version of Go in go.mod.

package main

import "time"

func noteDefaults() {
	time.Sleep(20 * time.Millisecond) // a run without any event would be vacuous

	// Before Go 1.21, this recovers nil.
	defer func() { note("nil panic:", recover() == nil) }()
	panic(nil)
}
