// The requests of clients.

package main

import (
	"bytes"
	"math/rand"
	"time"

	"github.com/hashicorp/raft"
)

// Propose applies a command, and returns true if it certainly wasn't appended. ErrLeadershipLost is
// no such refusal, because the entry may still be committed.
func (s *server) Propose(command []byte) (isRefused bool) {
	if !s.proposesDirectly() && s.raft.State() != raft.Leader {
		return true
	}
	if s.Options["batches"] == "mixed" && rand.Intn(4) == 0 {
		go s.barrier()
		go s.barrier()
	}
	var future raft.ApplyFuture
	err := s.await("Apply", func() raft.Future {
		future = s.beginApply(command)
		return future
	})
	if err == nil {
		entry, ok := future.Response().(*raft.Log)
		s.require(ok && entry.Index == future.Index() && bytes.Equal(entry.Data, command),
			"Apply has succeeded without the response to its command")
	}
	return err == raft.ErrNotLeader || err == raft.ErrLeadershipTransferInProgress ||
		err == raft.ErrEnqueueTimeout || isStoreError(err)
}

func (s *server) proposesDirectly() bool { return s.Options["proposals"] == "direct" }

func (s *server) beginApply(command []byte) raft.ApplyFuture {
	if !s.proposesDirectly() {
		return s.raft.Apply(command, 0)
	}
	entry := raft.Log{Data: command, Extensions: []byte{extension}}
	return s.raft.ApplyLog(entry, s.HeartbeatInterval)
}

// Read returns the commit index once VerifyLeader has confirmed the leadership (§6.4). It fails if
// the term has changed: if n1 loses term 2 and wins term 4, its commit index of term 2 is stale.
func (s *server) Read() (index uint64, ok bool) {
	index, term := *commitIndexOf(s.raft), *termOf(s.raft)
	if s.raft.State() != raft.Leader || !s.hasCommittedIn(term) {
		return 0, false
	}
	err := s.verifyLeader()
	return index, err == nil && *termOf(s.raft) == term
}

func (s *server) verifyLeader() error { return s.await("VerifyLeader", s.raft.VerifyLeader) }

// barrier calls Barrier, and checks that it succeeds only after the state machine has applied the
// last command before it.
func (s *server) barrier() error {
	var future raft.Future
	earlier, restores := *commitIndexOf(s.raft), s.machine.restores
	err := s.await("Barrier", func() raft.Future {
		future = s.raft.Barrier(s.ElectionTimeoutMin)
		return future
	})
	// An old snapshot may have taken the state machine back meanwhile.
	if err != nil || s.machine.restores != restores {
		return err
	}
	if logged, ok := future.(raft.IndexFuture); ok {
		earlier = max(earlier, logged.Index())
	}
	last := s.log.entries[earlier]
	for last != nil && last.Type != raft.LogCommand {
		last = s.log.entries[last.Index-1]
	}
	s.requireAlways(last == nil || s.machine.applied >= last.Index,
		"Barrier has returned before an earlier command was applied")
	return nil
}

func (s *server) hasCommittedIn(term uint64) bool {
	if s.Options["barrier"] == "on" {
		return s.barrierTerm == term
	}
	index := *commitIndexOf(s.raft)
	if entry := s.log.entries[index]; entry != nil {
		return entry.Term == term
	}
	snapshots := s.snapshots.all
	return len(snapshots) > 0 && snapshots[0].Index == index && snapshots[0].Term == term
}

// passBarrier repeats Barrier until it succeeds, or the server no longer leads this term. One try
// isn't enough, because a leader refuses barriers during a transfer, and the transfer may fail.
func (s *server) passBarrier(term uint64) {
	for s.raft.State() == raft.Leader && *termOf(s.raft) == term {
		if s.barrier() == nil {
			s.barrierTerm = max(s.barrierTerm, term)
			return
		}
		time.Sleep(s.HeartbeatInterval)
	}
}
