// Lets crypto/rand draw from the caller's world. So never use an adapter's keys for anything real.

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
