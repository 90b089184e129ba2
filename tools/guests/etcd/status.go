// Tells Whitewater the state of a server.
//
// That is the state as of the latest Ready. While one is being saved, the library takes further
// events, but nothing of those has reached the disk, the network, or the state machine.

package main

import (
	"slices"

	"go.etcd.io/raft/v3"

	"whitewater/ww"
)

var roles = [...]ww.Role{
	raft.StateFollower:     ww.Follower,
	raft.StatePreCandidate: ww.PreCandidate,
	raft.StateCandidate:    ww.Candidate,
	raft.StateLeader:       ww.Leader,
}

func (s *server) leads() bool { return s.soft.RaftState == raft.StateLeader }

// Status reports the state that the library has published in its Readys. It asks for a tick at the
// earliest time at which the library or the adapter has something to do.
func (s *server) Status() ww.Status {
	status := &s.status
	status.Role, status.Leader = roles[s.soft.RaftState], s.soft.Lead
	if status.Role == ww.Follower && slices.Contains(s.members.Learners, s.id) {
		status.Role = ww.Learner
	}
	status.Term, status.CommitIndex = s.disk.term, s.disk.commit
	status.NextTick = s.alarm
	if s.isBusy() {
		status.NextTick = min(status.NextTick, s.busyUntil)
	} else if len(s.batches) > 0 {
		status.NextTick = min(status.NextTick, s.batches[0].due)
	}
	if len(s.retries) > 0 {
		status.NextTick = min(status.NextTick, s.retries[0].due)
	}

	if !s.isAheadOfReady() {
		s.noteProgress()
	}
	status.MatchIndex, status.VotesReceived = status.MatchIndex[:0], status.VotesReceived[:0]
	switch status.Role {
	case ww.Leader:
		for _, member := range status.Members {
			status.MatchIndex = append(status.MatchIndex, s.peers[member.ID].match)
		}
	case ww.Candidate:
		for _, member := range status.Members {
			status.VotesReceived = append(status.VotesReceived, s.peers[member.ID].hasVoted)
		}
	}
	return *status
}

// noteVictory remembers an election that the library has won since the latest Ready.
func (s *server) noteVictory() {
	if *s.inner.state == raft.StateLeader && !s.leads() {
		s.hasUnreportedWin = s.hasUnreportedWin || get(s.node.BasicStatus().Term) == s.disk.term
	}
}

// reportBriefLeadership reports a leadership that no Ready shows. Say n1 gets its last vote for
// term 3 and then a message of term 4, both before its next Ready. That Ready calls n1 a follower,
// but still has the entry and the appends of term 3. Call this before anything of it takes effect.
func (s *server) reportBriefLeadership(ready *raft.Ready) {
	if !s.hasUnreportedWin {
		return
	}
	s.hasUnreportedWin = false
	if *s.inner.state != raft.StateLeader || !s.disk.hasTermOf(ready.HardState) {
		status := s.Status()
		status.Role, status.Leader, status.VotesReceived = ww.Leader, s.id, nil
		s.Report(status)
	}
}

// noteProgress copies a leader's match indexes or a candidate's votes, which no Ready contains.
func (s *server) noteProgress() {
	switch s.soft.RaftState {
	case raft.StateLeader:
		for _, member := range s.status.Members {
			if progress := s.inner.tracker.Progress[member.ID]; progress != nil {
				s.peers[member.ID].match = progress.Match
			}
		}
	case raft.StateCandidate:
		for _, member := range s.status.Members {
			s.peers[member.ID].hasVoted = s.inner.tracker.Votes[member.ID]
		}
	}
}
