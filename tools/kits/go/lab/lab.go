// Package lab runs a solution of the Raft lab of MIT's course 6.5840.
//
// `whitewater-go lab` builds a program that calls [Recognize], so a student writes no code. If that
// can't read a solution, a program of one's own can call [Main], from part 3C on. It passes the
// solution's Make, and a function that reads the state of Figure 2 without taking the lock:
//
//	func main() {
//		lab.Main(raft.Make, lab.Solution[*raft.Raft]{
//			ElectionTimeout: 300 * time.Millisecond,
//			Status:          raft.StatusOf, // yours; the example of Main has such a function
//		})
//	}
//
// The solution must have the course's Make, Start, GetState, Snapshot, and ApplyMsg, and keep its
// state in its Raft, not in package variables. Server n1 is peers[0].
//
// End and Persister are our stand-ins for the course's labrpc.ClientEnd and Persister. The build
// puts them in their place, and changes no file.
//
// The checks read messages by the field names of Figure 2 of the Raft paper, or by similar ones. A
// warning names each field that is missing. As in the course, private fields don't arrive. While a
// scenario makes the state machine slow, applyCh is read late.
package lab

import (
	"fmt"
	"os"
	"time"

	"whitewater/sim"
	"whitewater/ww"
)

// Solution describes a Raft of the type R, which is usually *Raft.
type Solution[R any] struct {
	ElectionTimeout time.Duration // the shortest timeout that the solution draws
	HasSnapshots    bool          // the solution implements part 3D, log compaction

	// Status returns the solution's state. It must not take the lock, because all goroutines are
	// paused during the call, and one of them may hold it.
	Status func(R) Status
}

// Status has the state of Figure 2 of the Raft paper. Indexes count all entries, from 1.
type Status struct {
	IsLeader, IsCandidate       bool
	Term, VotedFor              int // VotedFor is a position in peers, or -1
	CommitIndex                 int
	SnapshotIndex, SnapshotTerm int // of the last entry that the snapshot covers; 0 without one
	Log                         Log // the entries after the snapshot, without a dummy in front
}

// vote returns the ID that Whitewater has for VotedFor, or 0.
func (s Status) vote() uint64 {
	if s.Term == 0 || s.VotedFor < 0 {
		return 0
	}
	return uint64(s.VotedFor) + 1
}

// Log is a view of a solution's entries.
type Log struct {
	length   int
	fieldsAt func(position int) (term int, command any)
}

// LogOf returns a view of entries of any type.
func LogOf[E any](entries []E, fields func(E) (term int, command any)) Log {
	return Log{len(entries), func(position int) (int, any) { return fields(entries[position]) }}
}

// entry returns the entry at a position. Whitewater's commands are strings that aren't empty, so
// any other command counts as a no-op of the solution.
func (l Log) entry(position int) ww.Entry {
	term, command := l.fieldsAt(position)
	if text, ok := command.(string); ok && text != "" {
		return ww.Entry{Term: uint64(term), Data: []byte(text)}
	}
	return ww.Entry{Term: uint64(term), Kind: ww.Noop}
}

// Main runs the student's Raft that Make creates, and doesn't return.
func Main[R, E, P, M, Made any](Make func([]*E, int, *P, chan M) Made, solution Solution[R]) {
	needStandIns[E, P]()
	if solution.ElectionTimeout < time.Millisecond || solution.Status == nil {
		exit("lab.Solution needs Status, and an ElectionTimeout such as 300 * time.Millisecond")
	}
	run(Make, solution, layout{})
}

func needStandIns[E, P any]() {
	_, isEnd := any(new(E)).(hasEnd)
	if _, isPersister := any(new(P)).(*Persister); !isEnd || !isPersister {
		exit("this program lacks the stand-ins; build it with `whitewater-go build`")
	}
}

// run serves Whitewater. The layout is empty unless a trial has recognized the solution.
func run[R, E, P, M, Made any](Make func([]*E, int, *P, chan M) Made, solution Solution[R],
	recognized layout) {
	raft := ww.Raft{Name: "6.5840 lab", Needs: ww.NeedsTwoVoters} // the course has no single server
	raft.Supports = ww.SupportsLateApplying
	raft.FinishedLabParts = uint64(len("ABCD"))
	if recognized.Parts != "" {
		raft.FinishedLabParts = uint64(len(recognized.Parts))
		raft.NextLabPartFails = recognized.NextPartFails
		raft.Version = "to part " + recognized.Parts[len(recognized.Parts)-1:]
	}
	if solution.HasSnapshots {
		raft.Supports |= ww.SupportsSnapshots
	}
	adapter := sim.Adapter{Raft: raft, Library: Make,
		FixedElectionTimeout: solution.ElectionTimeout}
	sim.Main(adapter, func(n *sim.Node) *server {
		s := &server{Node: n, offers: make(chan labSnapshot),
			indexShift:       recognized.IndexShift,
			lacksPersistence: recognized.Parts == "A" || recognized.Parts == "AB"}
		isRecorded = n.IsRecorded
		persister, applyCh := new(P), make(chan M)
		s.disk = any(persister).(*Persister).load(s)
		s.applied = decodeSnapshot(s.disk.snapshot).position
		go serve(s, applyCh)
		peers, me := makePeers[E](len(n.Members), s.send), int(n.ID)-1
		instance := any(Make(peers, me, persister, applyCh))
		s.raft = instance.(solutionRaft)
		s.status = func() Status { return solution.Status(instance.(R)) }
		s.disk.checkRecovery()
		return s
	})
}

var isRecorded bool

// IsRecorded returns true if the run keeps its log lines. The build lets DPrintf print then.
func IsRecorded() bool { return isRecorded }

func exit(reason string) {
	fmt.Fprintln(os.Stderr, reason)
	os.Exit(2)
}
