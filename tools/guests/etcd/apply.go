// The state machine, which may lag behind the commit index.

package main

import (
	"time"

	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// batch holds committed entries, and says how the library learns that they are applied.
type batch struct {
	entries   []entry
	due       time.Duration
	endsReady bool      // call Advance once the entries are applied
	responses []message // with AsyncStorageWrites: deliver these once the entries are applied
}

// applySoon queues a batch, which is due after the state machine's current delay.
func (s *server) applySoon(b batch) {
	b.due = s.now + s.ApplyDelay()
	s.batches = append(s.batches, b)
}

// applyNextBatch applies the oldest batch of committed entries, and sends the responses that have
// waited for it. It also reacts to a change of members that has taken the leader's vote.
func (s *server) applyNextBatch() {
	oldest := takeFirst(&s.batches)
	couldLeaderVote := s.voterField(s.soft.Lead) != 0
	for _, committed := range oldest.entries {
		s.apply(committed)
	}
	s.send(oldest.responses)
	if oldest.endsReady {
		s.advance()
	}
	s.leaveJointConfiguration()
	if couldLeaderVote && s.voterField(s.soft.Lead) == 0 {
		s.replaceRemovedLeader()
	}
}

func (s *server) apply(e entry) {
	index := get(e.Index)
	if index <= s.disk.initialIndex { // without Config.Applied, the whole log comes again
		return
	}
	switch kindOf(e) {
	case ww.Command:
		s.Apply(index, e.Data)
	case ww.Configuration:
		s.applyChange(e)
	}
	s.status.AppliedIndex = index
}

// restore replaces the state by the leader's snapshot. The snapshot covers all batches that wait to
// be applied, so it drops their entries, but keeps their responses.
func (s *server) restore(snapshot *pb.Snapshot) {
	for i := range s.batches {
		s.batches[i].entries = nil
	}
	index := get(snapshot.Metadata.Index)
	s.Restore(index, snapshot.Data)
	s.status.AppliedIndex = index
	s.setMembers(snapshot.Metadata.ConfState, 0)
}

// compact saves the state at `index` as a snapshot, unless the members have changed since then, or
// the state machine fails.
func (s *server) compact(index uint64, state []byte) {
	s.owesSnapshot = s.SnapshotFails()
	if !s.owesSnapshot && index >= s.status.MembersIndex {
		s.disk.compact(index, s.node.BasicStatus().Applied, state, s.members)
	}
}

// retrySnapshot makes up for a failed snapshot. Whitewater offers each index only once, and nothing
// more may commit until a follower has got that snapshot.
func (s *server) retrySnapshot() {
	if s.owesSnapshot {
		s.compact(s.status.AppliedIndex, s.State(s.status.AppliedIndex))
	}
}
