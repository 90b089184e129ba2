// The example of the reference documentation.

package lab_test

import (
	"time"

	"whitewater/lab"
)

// Your solution declares these, perhaps with other names.
type (
	Raft struct {
		role                        string
		term, votedFor, commitIndex int
		log                         []Entry // begins with a dummy
	}
	Entry struct {
		Term    int
		Command any
	}
	ApplyMsg struct {
		CommandValid bool
		Command      any
		CommandIndex int
	}
)

var Make func(peers []*lab.End, me int, persister *lab.Persister, applyCh chan ApplyMsg) *Raft

// This is the function main for a solution of part 3C.
func ExampleMain() {
	lab.Main(Make, lab.Solution[*Raft]{
		ElectionTimeout: 300 * time.Millisecond,
		Status: func(rf *Raft) lab.Status {
			return lab.Status{
				IsLeader: rf.role == "leader", IsCandidate: rf.role == "candidate",
				Term: rf.term, VotedFor: rf.votedFor, CommitIndex: rf.commitIndex,
				Log: lab.LogOf(rf.log[1:], func(e Entry) (int, any) { return e.Term, e.Command }),
			}
		},
	})
}
