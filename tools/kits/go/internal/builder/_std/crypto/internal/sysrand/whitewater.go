// Makes crypto/rand return the simulation's seeded numbers. So never use keys that an adapter has
// generated for anything real.

package sysrand

import _ "unsafe" // for go:linkname

//go:linkname wwRandom runtime.wwRandom
func wwRandom() uint64

func wwFill(b []byte) bool {
	for i := range b {
		b[i] = byte(wwRandom())
	}
	return true
}
