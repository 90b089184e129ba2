// Holds all that depends on the version of package raft: the private state that the adapter needs.
// For another version, begin here. The newest also changed the types of their messages.
package main

import (
	"math/rand"
	"reflect"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/tracker"
)

const version = "3.4.23"

// The package draws election timeouts from a private source, which it seeds from the clock. This is
// a pointer to it. Later versions draw from crypto/rand, whose Reader can be replaced.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

// drawFrom makes package raft draw from `source`, so that a run can be repeated.
func drawFrom(source *rand.Rand) {
	(*struct {
		mutex sync.Mutex
		rand  *rand.Rand
	})(globalRand).rand = source
}

// trackerOf returns the node's private tracker of match indexes and votes. RawNode.Status would
// copy the match indexes, and lacks the votes.
func trackerOf(node *raft.RawNode) *tracker.ProgressTracker {
	field := reflect.ValueOf(node).Elem().FieldByName("raft").Elem().FieldByName("prs")
	pointer := reflect.NewAt(field.Type(), field.Addr().UnsafePointer())
	return pointer.Interface().(*tracker.ProgressTracker)
}
