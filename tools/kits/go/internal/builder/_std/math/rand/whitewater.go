// Lets a source that servers share, such as a package variable, draw from the caller's world.

package rand

import _ "unsafe" // for go:linkname

//go:linkname wwWorldID runtime.wwWorldID
func wwWorldID() uint64

func (rng *rngSource) wwIsShared() bool { return wwWorldID() != 0 && wwWorldID() != rng.wwWorld }
