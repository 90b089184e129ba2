// The requests of clients.

package main

import (
	"time"

	"github.com/hashicorp/raft"
)

// Propose doesn't count ErrLeadershipLost as a refusal, because that entry may still be committed.
func (s *server) Propose(command []byte) (isRefused bool) {
	if s.raft.State() != raft.Leader {
		return true
	}
	err := s.raft.Apply(command, 0).Error()
	return err == raft.ErrNotLeader || err == raft.ErrLeadershipTransferInProgress ||
		isStoreError(err)
}

// Read follows §6.4 with the library's VerifyLeader. It compares the term afterwards, because a
// server that leads again in a later term proves nothing about its earlier commit index.
func (s *server) Read() (index uint64, ok bool) {
	index, term := *commitIndexOf(s.raft), *termOf(s.raft)
	if s.raft.State() != raft.Leader || !s.hasCommittedIn(term) {
		return 0, false
	}
	err := s.raft.VerifyLeader().Error()
	return index, err == nil && *termOf(s.raft) == term
}

func (s *server) hasCommittedIn(term uint64) bool {
	if s.Options["barrier"] == "on" {
		return s.barrierTerm == term
	}
	index := *commitIndexOf(s.raft)
	if entry := s.log.entries[index]; entry != nil {
		return entry.Term == term
	}
	all := s.snapshots.all
	return len(all) > 0 && all[0].Index == index && all[0].Term == term
}

// passBarriers never blocks, because the library waits until its notification has been taken.
func (s *server) passBarriers(leadership <-chan bool) {
	for isLeader := range leadership {
		if isLeader {
			go s.passBarrier(*termOf(s.raft))
		}
	}
}

// passBarrier tries again, because a leader refuses barriers during a transfer, which may fail.
func (s *server) passBarrier(term uint64) {
	for s.raft.State() == raft.Leader && *termOf(s.raft) == term {
		if s.raft.Barrier(s.ElectionTimeoutMin).Error() == nil {
			s.barrierTerm = max(s.barrierTerm, term)
			return
		}
		time.Sleep(s.HeartbeatInterval)
	}
}
