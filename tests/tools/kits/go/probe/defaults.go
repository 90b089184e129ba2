// Notes what depends on the version of Go in go.mod.

package main

func noteDefaults() {
	// Before Go 1.21, this recovers nil.
	defer func() { note("nil panic:", recover() == nil) }()
	panic(nil)
}
