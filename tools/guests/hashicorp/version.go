// Holds all that depends on the version of the library. For another version, replace this file.

package main

import (
	"container/list"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const (
	version = "1.1.2"
	preVote = ww.NeverPreVote // it came with 1.7.0, whose transport needs RequestPreVote, too
)

// configure would pass on n.PreVote.
func configure(config *raft.Config, n *sim.Node) {}

// newPreVote returns an empty request, and describePreVote what a reply says.
func newPreVote() any                      { return nil }
func describePreVote(reply any) ww.Message { return ww.Message{} }

// private points to the library's fields. Its methods would take locks, or ask its main goroutine.
type private struct {
	term, commitIndex, membersIndex *uint64
	leader                          *raft.ServerAddress
	members                         *raft.Configuration
	matches                         func() map[raft.ServerID]uint64
}

func privateOf(r *raft.Raft) private {
	var matches *map[raft.ServerID]uint64
	var ofTerm *list.List
	inflight := sim.Field[*list.List](r, "leaderState.inflight") // new in each term that it leads
	return private{
		term:         sim.Field[uint64](r, "currentTerm"),
		commitIndex:  sim.Field[uint64](r, "commitIndex"),
		membersIndex: sim.Field[uint64](r, "configurations.latestIndex"),
		leader:       sim.Field[raft.ServerAddress](r, "leader"),
		members:      sim.Field[raft.Configuration](r, "configurations.latest"),
		matches: func() map[raft.ServerID]uint64 {
			if *inflight == nil { // it is still about to lead
				return nil
			} else if *inflight != ofTerm {
				ofTerm = *inflight
				matches = sim.Field[map[raft.ServerID]uint64](r, "leaderState.commitment.matchIndexes")
			}
			return *matches
		},
	}
}
