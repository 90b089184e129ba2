// Plays the service that the course puts on top of a Raft.

package lab

import (
	"reflect"

	"whitewater/sim"
	"whitewater/ww"
)

type raftOfLab interface {
	Start(command any) (index, term int, isLeader bool)
}

// image is the snapshot that the service gives to its Raft.
type image struct {
	Index uint64
	State []byte
}

type server struct {
	*sim.Node
	raft    raftOfLab
	status  func() Status // nil until Make has returned
	disk    *Persister
	applied uint64
	stoodIn int // the last term in which it had voted for itself
}

func (s *server) Propose(command []byte) (isRefused bool) {
	_, _, isLeader := s.raft.Start(string(command))
	return !isLeader
}

// Compact waits for no-ops, which Whitewater counts as applied once they are committed.
func (s *server) Compact(index uint64, state []byte) {
	if index <= s.applied {
		s.raft.(interface{ Snapshot(int, []byte) }).Snapshot(int(index), sim.Encode(image{index, state}))
	}
}

func (s *server) apply(message reflect.Value) {
	if message.FieldByName("CommandValid").Bool() {
		s.applied = uint64(message.FieldByName("CommandIndex").Int())
		if command, _ := message.FieldByName("Command").Interface().(string); command != "" {
			s.Apply(s.applied, []byte(command))
		}
	} else if isValid := message.FieldByName("SnapshotValid"); isValid.IsValid() && isValid.Bool() {
		s.install(int(message.FieldByName("SnapshotTerm").Int()),
			int(message.FieldByName("SnapshotIndex").Int()), message.FieldByName("Snapshot").Bytes())
	}
}

func (s *server) install(term, index int, snapshot []byte) {
	older, ok := s.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }) // until 2022
	if ok && !older.CondInstallSnapshot(term, index, snapshot) || index == 0 && len(snapshot) == 0 {
		return
	} else if len(snapshot) == 0 {
		s.Fail("it applied a snapshot without any bytes")
		return
	}
	var restored image
	if sim.Decode(snapshot, &restored); restored.Index != s.applied {
		s.applied = restored.Index
		s.Restore(restored.Index, restored.State)
	}
}

// look returns the solution's status. A leader that learns of a new term may be interrupted before
// it has changed its role, so it counts as the leader only of a term in which it has stood.
func (s *server) look() Status {
	status := s.status()
	if status.VotedFor == int(s.ID)-1 {
		s.stoodIn = status.Term
	}
	status.IsLeader = status.IsLeader && status.Term == s.stoodIn
	return status
}

func (s *server) Status() ww.Status {
	status := s.look()
	told := ww.Status{Role: ww.Follower, Term: uint64(status.Term)}
	if status.CommitIndex > 0 {
		told.CommitIndex = uint64(status.CommitIndex)
	}
	if status.IsLeader {
		told.Role = ww.Leader
	} else if status.IsCandidate {
		told.Role = ww.Candidate
	}
	return told
}
