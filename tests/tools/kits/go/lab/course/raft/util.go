// The log for debugging, which is off, as it is when a student hands in a solution.

package raft

import "log"

const Debug = false

func DPrintf(format string, values ...interface{}) {
	if Debug {
		log.Printf(format, values...)
	}
}
