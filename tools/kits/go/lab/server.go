// The service that uses a solution's Raft, as in the course: it proposes commands, reads applyCh,
// and calls Snapshot.

//go:build go1.27

package lab

import (
	"fmt"

	"whitewater/sim"
	"whitewater/ww"
)

type solutionRaft interface {
	Start(command any) (index, term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// labSnapshot is the snapshot that the service gives to its Raft.
type labSnapshot struct {
	position
	State []byte
}

// position names an entry. The two numbers differ if the solution hides no-ops from its service.
type position struct {
	Index        uint64 // the entry's index in the log
	CommandIndex uint64 // the index that the solution gives it in ApplyMsg
}

type server struct {
	*sim.Node
	raft    solutionRaft
	status  func() Status // nil until Make has returned
	disk    *Persister
	applied position
	offers  chan labSnapshot // the states that Whitewater asks to have compacted

	lastOvertaken    uint64 // see install
	indexShift       int    // as in layout
	lacksPersistence bool
}

// breaks ends the run, because the solution has broken a rule of the lab.
func (s *server) breaks(format string, arguments ...any) {
	s.Fail("broken promise: " + fmt.Sprintf(format, arguments...))
}

func (s *server) Propose(command []byte) (isRefused bool) {
	_, _, isLeader := s.raft.Start(string(command))
	return !isLeader
}

func (s *server) Compact(index uint64, state []byte) {
	s.offers <- labSnapshot{position{Index: index}, state}
}

// serve applies each ApplyMsg, and calls Snapshot when Whitewater has offered a state. Like the
// service of the course's tests, it doesn't read applyCh during that call, nor while its state
// machine is slow.
func serve[M any](s *server, messages chan M) {
	for offer := (labSnapshot{}); ; {
		select {
		case message := <-messages:
			s.AwaitStateMachine()
			s.apply(fieldsOf(message))
		case offer = <-s.offers:
		}
		if s.canSnapshotAt(offer.Index) {
			offer.CommandIndex = s.applied.CommandIndex - (s.applied.Index - offer.Index)
			s.raft.Snapshot(int(offer.CommandIndex), sim.Encode(offer))
			offer = labSnapshot{}
		}
	}
}

// canSnapshotAt returns true if index is applied, is newer than the snapshot, and is unambiguous.
// Say a solution hides no-ops from its service, and entry 5 is a command and 6 a no-op. Its
// snapshot of that command may end at 5 or at 6. So such a solution must have applied a later
// command, with no no-op in between.
func (s *server) canSnapshotAt(index uint64) bool {
	if index <= s.disk.saved.snapshotIndex || index > s.applied.Index {
		return false
	} else if s.applied.Index == s.applied.CommandIndex {
		return true
	}
	for later := index; later < s.applied.Index; later++ {
		if s.disk.saved.isNoop(later) {
			return false
		}
	}
	return index < s.applied.Index
}

func (s *server) apply(message *fields) {
	if message.required("CommandValid").Bool() {
		command, _ := message.required("Command").Interface().(string)
		s.execute(uint64(message.required("CommandIndex").Int()), command)
	} else if message.answer("SnapshotValid") == ww.Accepted {
		term := int(message.required("SnapshotTerm").Int())
		index := int(message.required("SnapshotIndex").Int())
		s.install(term, index, message.required("Snapshot").Bytes())
	}
	s.warnOf(message)
}

// execute applies the command of an ApplyMsg, after checking its index. "" stands for a no-op.
func (s *server) execute(commandIndex uint64, command string) {
	// The course's service ignores a dummy entry at index 0, and what `install` has overtaken.
	if commandIndex == 0 && command == "" || commandIndex > 0 && commandIndex <= s.lastOvertaken {
		return
	} else if last := s.applied.CommandIndex; commandIndex <= last {
		s.breaks("it applied index %d again, after %d", commandIndex, last)
	} else if commandIndex > last+1 {
		s.breaks("it skipped from index %d to %d on applyCh", last, commandIndex)
	}
	s.applied = position{s.applied.Index + 1, commandIndex}
	if command == "" {
		return
	}
	for s.disk.saved.isNoop(s.applied.Index) {
		s.applied.Index++
	}
	s.Apply(0, []byte(command))
}

// install handles an ApplyMsg with a snapshot: it restores that state, unless the solution declines
// the snapshot, or the service already has exactly that state.
func (s *server) install(term, index int, snapshot []byte) {
	// Until 2022, the course had the service call CondInstallSnapshot first.
	before := s.disk.saved.snapshotIndex
	older, ok := s.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool })
	if ok && !older.CondInstallSnapshot(term, index, snapshot) || index == 0 && len(snapshot) == 0 {
		return
	}
	restored := decodeSnapshot(snapshot)
	// A solution that installs the snapshot only in that call can't take back commands that are
	// already on their way. One that merely returns true has chosen their order itself.
	if s.disk.saved.snapshotIndex != before {
		s.lastOvertaken = restored.CommandIndex
	}
	if restored.CommandIndex != uint64(index) {
		s.breaks("it applied a snapshot up to index %d as one up to %d",
			restored.CommandIndex, index)
	} else if restored.position != s.applied {
		s.applied = restored.position
		s.Restore(restored.Index, restored.State)
	}
}

func decodeSnapshot(snapshot []byte) (decoded labSnapshot) {
	if len(snapshot) > 0 {
		sim.DecodeFromLibrary(snapshot, &decoded)
	}
	return decoded
}

func (s *server) Status() ww.Status {
	s.disk.saveForSolution()
	status := s.status()
	reported := ww.Status{Role: ww.Follower, Term: uint64(status.Term),
		CommitIndex: uint64(max(0, status.CommitIndex))}
	if status.IsLeader {
		reported.Role = ww.Leader
	} else if status.IsCandidate {
		reported.Role = ww.Candidate
	}
	return reported
}
