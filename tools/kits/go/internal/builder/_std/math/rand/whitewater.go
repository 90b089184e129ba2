// Makes a random source that several servers share, such as a package variable, draw from the
// seeded numbers of the server that calls it.

package rand

import _ "unsafe" // for go:linkname

//go:linkname wwWorldID runtime.wwWorldID
func wwWorldID() uint64

func (rng *rngSource) wwIsShared() bool { return wwWorldID() != 0 && wwWorldID() != rng.wwWorld }

var wwGlobal = Rand{src: &runtimeSource{}, s64: &runtimeSource{}}

// wwGlobalRand returns the generator behind rand.Intn and the like. It ignores Seed, as Go does
// from 1.24 on. Otherwise, in an older module, n1's call of Seed would decide the numbers of all
// other servers, and of later runs.
func wwGlobalRand() *Rand {
	wwGlobal.readPos = 0 // or Read would pass the bytes that it has left over to another server
	return &wwGlobal
}
