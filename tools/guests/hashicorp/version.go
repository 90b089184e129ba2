// The private fields of the library that the adapter reads. Another version may have other ones.
//
// Build tags choose the rest of what depends on the version:
//
//	none    from 1.7      pre_vote.go     newer_features.go
//	raft16  1.5 and 1.6   no_pre_vote.go  newer_features.go
//	raft11  1.3 and 1.4   no_pre_vote.go  no_newer_features.go
//
// With raft11, or the further tag saveonly, no_real_stores.go takes the place of real_stores.go.

package main

import (
	"reflect"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

var version = ww.VersionOf("github.com/hashicorp/raft")

// Status can't use the library's methods, because they take locks or ask its main goroutine.
var (
	termOf         = private[uint64]("currentTerm")
	commitIndexOf  = private[uint64]("commitIndex")
	lastAppliedOf  = private[uint64]("lastApplied")
	leaderOf       = private[raft.ServerAddress](leaderField)
	serversOf      = private[[]raft.Server]("configurations.latest.Servers")
	serversIndexOf = private[uint64]("configurations.latestIndex")
	matchIndexesOf = private[map[raft.ServerID]uint64]("leaderState.commitment.matchIndexes")
)

// leaderIn returns the observed leader's address. That is the first field in every version, but
// 1.3.7 calls it LeaderAddr, and the others call it Leader.
func leaderIn(news raft.LeaderObservation) raft.ServerAddress {
	return raft.ServerAddress(reflect.ValueOf(news).Field(0).String())
}

// fieldErrors describes each of the fields above that this version lacks, or has with another type.
var fieldErrors []string

func private[T any](path string) func(*raft.Raft) *T {
	path = ww.FieldPath(reflect.TypeFor[raft.Raft](), path, reflect.TypeFor[T]())
	field, err := sim.FindField[raft.Raft, T](path)
	if err != nil {
		fieldErrors = append(fieldErrors, err.Error())
	}
	return field
}
