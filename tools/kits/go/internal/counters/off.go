//go:build !whitewater_coverage

// Package counters saves the counters of Go's coverage tool. Go would save them when the program
// ends, but Whitewater kills it. Only `whitewater-go library --coverage` builds the code for that.
package counters

// SaveIn does nothing in this build.
func SaveIn(folder string) {}

// SaveAgain does nothing in this build.
func SaveAgain() {}
