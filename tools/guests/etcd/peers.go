// Tells the library what a transport or a failure detector would notice about other servers.
//
// The simulated network has no connections that could break, so all of this rests on timeouts.

package main

import (
	"time"

	"go.etcd.io/raft/v3"

	"whitewater/ww"
)

// peer is what a server knows of another one. A deadline is 0 if nothing is awaited.
type peer struct {
	lastHeard       time.Duration
	answerDeadline  time.Duration
	receiptDeadline time.Duration // by which the peer must confirm that a snapshot has arrived
	match           uint64
	hasVoted        bool
	lent            lentEntries  // of the latest MsgApp with entries
	window          []sentAppend // the latest consecutive appends, until they are acknowledged
}

func (s *server) heardFrom(id uint64) {
	s.peers[id].lastHeard = s.now
	s.peers[id].answerDeadline = 0
}

// awaitAnswer sets the deadline for the answer to a message that has just been sent. If an earlier
// append has missed its deadline, it reports the peer as unreachable.
func (s *server) awaitAnswer(id uint64, kind ww.MessageKind) {
	peer := &s.peers[id]
	switch {
	case kind == ww.InstallSnapshot && s.reportsLosses:
		peer.receiptDeadline = s.now + s.electionTimeout
	case kind == ww.InstallSnapshot: // if it is lost, the follower rejects the next append
		s.reportSnapshot(id, raft.SnapshotFinish)
	case kind == ww.AppendEntries && s.reportsLosses:
		if s.hasPassed(peer.answerDeadline) {
			s.reportSend(func() { s.node.ReportUnreachable(id) })
			peer.answerDeadline = 0
		}
		if peer.answerDeadline == 0 {
			peer.answerDeadline = s.now + s.electionTimeout
		}
	}
}

func (s *server) reportLostSnapshots() {
	for _, member := range s.status.Members {
		if s.hasPassed(s.peers[member.ID].receiptDeadline) {
			s.reportSnapshot(member.ID, raft.SnapshotFailure)
		}
	}
}

func (s *server) reportSnapshot(id uint64, status raft.SnapshotStatus) {
	s.peers[id].receiptDeadline = 0
	s.reportSend(func() { s.node.ReportSnapshot(id, status) })
}

// lateReport tells the library how a send has ended. By then, the peer may have answered, or may be
// waiting for another snapshot.
type lateReport struct {
	call func()
	due  time.Duration
}

func (s *server) reportSend(call func()) {
	if s.reportsLate {
		s.lateReports = append(s.lateReports, lateReport{call, s.now + s.electionTimeout})
	} else {
		call()
	}
}

func (s *server) makeLateReports() {
	for len(s.lateReports) > 0 && s.hasPassed(s.lateReports[0].due) {
		takeFirst(&s.lateReports).call()
	}
}

func (s *server) hasPassed(deadline time.Duration) bool {
	return deadline != 0 && deadline <= s.now
}

// forgetSilentLeader lets a follower grant votes once it has missed two heartbeats.
func (s *server) forgetSilentLeader() {
	if !s.detectsFailures || s.leads() || s.soft.Lead == raft.None {
		return
	}
	if silence := s.now - s.peers[s.soft.Lead].lastHeard; silence > s.heartbeat*5/2 {
		s.forgetLeader()
	}
}

// replaceRemovedLeader starts an election early after the leader has lost its vote, if the option
// failure-detector is on. Each server forgets the leader, and the first voter campaigns at once.
func (s *server) replaceRemovedLeader() {
	if !s.detectsFailures {
		return
	}
	s.forgetLeader()
	if s.members.Voters[0] == s.id {
		s.node.Campaign()
	}
}
