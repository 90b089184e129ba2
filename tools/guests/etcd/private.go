// The private fields of the library that the adapter reads. It writes none.

package main

import (
	"fmt"
	"reflect"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"whitewater/ww"
)

// innerState points to private fields of the library's struct `raft`.
type innerState struct {
	tracker *tracker.ProgressTracker // for match indexes and votes, without a copy
	state   *raft.StateType
	lead    *uint64

	// The library's timers and timeouts, counted in ticks.
	electionElapsed, heartbeatElapsed          *int
	electionTimeout, randomizedElectionTimeout *int
}

func innerStateOf(raw *raft.RawNode) innerState {
	return innerState{
		tracker:                   private[tracker.ProgressTracker](raw, "raft", "trk"),
		state:                     private[raft.StateType](raw, "raft", "state"),
		lead:                      private[uint64](raw, "raft", "lead"),
		electionElapsed:           private[int](raw, "raft", "electionElapsed"),
		heartbeatElapsed:          private[int](raw, "raft", "heartbeatElapsed"),
		electionTimeout:           private[int](raw, "raft", "electionTimeout"),
		randomizedElectionTimeout: private[int](raw, "raft", "randomizedElectionTimeout"),
	}
}

func rawNodeOf(node raft.Node) *raft.RawNode { return *private[*raft.RawNode](node, "rn") }

func ticksOf(node raft.Node) chan struct{} { return *private[chan struct{}](node, "tickc") }

// missingField is the value with which the function `private` panics if a field doesn't exist.
type missingField struct{ error }

// private returns the address of the field that `path` leads to. The field may have another name
// in this version, as `trk` was `prs` before 3.6.
func private[T any](owner any, path ...string) *T {
	value := reflect.ValueOf(owner)
	wanted := reflect.TypeFor[T]()
	ownPath := ww.FieldPath(value.Type(), strings.Join(path, "."), wanted)
	for name := range strings.SplitSeq(ownPath, ".") {
		if value = reflect.Indirect(value); value.Kind() == reflect.Struct {
			value = value.FieldByName(name)
		}
	}
	if !value.IsValid() || value.Type() != wanted {
		panic(missingField{fmt.Errorf("%T has no field %s of type %v", owner, ownPath, wanted)})
	}
	return (*T)(value.Addr().UnsafePointer())
}

// checkPrivateFields returns an error if the library lacks a field that the adapter reads. It runs
// at startup, so that a renamed field doesn't look like a crash of the library in a run.
func checkPrivateFields() (err error) {
	defer func() {
		// Any other panic is a bug of the library, which the first run will report.
		if missing, ok := recover().(missingField); ok {
			err = missing
		}
	}()
	node := raft.RestartNode(trialConfig())
	defer node.Stop()
	ticksOf(node)
	innerStateOf(rawNodeOf(node))
	return nil
}

// trialConfig returns the settings for a node that only serves to examine the library.
func trialConfig() *raft.Config {
	return &raft.Config{
		ID:              1,
		ElectionTick:    2,
		HeartbeatTick:   1,
		MaxInflightMsgs: 1,
		Storage:         raft.NewMemoryStorage(),
		Logger:          quiet,
	}
}
