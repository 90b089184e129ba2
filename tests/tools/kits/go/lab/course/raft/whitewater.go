// Describes this solution to Whitewater.

//go:build whitewater && go1.21

package raft

import (
	"time"

	"whitewater/lab"
)

func Whitewater() {
	lab.Main(Make, lab.Solution[*Raft]{
		ElectionTimeout: 300 * time.Millisecond,
		HasSnapshots:    true,
		Status: func(rf *Raft) lab.Status {
			return lab.Status{
				IsLeader: rf.role == leader, IsCandidate: rf.role == candidate,
				Term: rf.term, VotedFor: rf.votedFor, CommitIndex: rf.commitIndex,
				SnapshotIndex: rf.log[0].Index, SnapshotTerm: rf.log[0].Term,
				Log: lab.LogOf(rf.log[1:], func(e Entry) (int, any) { return e.Term, e.Command }),
			}
		},
	})
}
