// Lets a source that servers share, such as a package variable, draw from the caller's world.

package rand

import _ "unsafe" // for go:linkname

//go:linkname wwWorldID runtime.wwWorldID
func wwWorldID() uint64

func (rng *rngSource) wwIsShared() bool { return wwWorldID() != 0 && wwWorldID() != rng.wwWorld }

var wwGlobal = Rand{src: &runtimeSource{}, s64: &runtimeSource{}}

// wwGlobalRand serves the functions of this package. It ignores Seed, as Go does from 1.24 on. In
// an older module, one server would otherwise choose the numbers of all others, and of later runs.
func wwGlobalRand() *Rand {
	wwGlobal.readPos = 0 // or Read would pass the bytes that it has left over to another server
	return &wwGlobal
}
