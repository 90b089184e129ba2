// The promises of the library that only its transport can check.

package main

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

type traffic struct {
	openTimeoutNows int // TimeoutNow requests that are being handled
	contacts        int // requests that are being handled, and may count for LastContact
	lastContact     time.Time
	successors      map[raft.ServerID]bool // that some call of a transfer has allowed
	misaddressed    map[raft.ServerID]int  // heartbeats in a row
}

func newTraffic() traffic {
	return traffic{successors: map[raft.ServerID]bool{}, misaddressed: map[raft.ServerID]int{}}
}

func (t *traffic) noteContact() { t.lastContact = time.Now() }

// checkHandling holds LastContact to be "the time of last contact by a leader", by which
// applications bound stale reads. On purpose, the library also counts a vote, and its own
// leadership. The caller runs the result once the library has handled the request.
func (s *server) checkHandling(request any) (end func()) {
	t := &s.traffic
	switch request.(type) {
	case *raft.AppendEntriesRequest, *raft.InstallSnapshotRequest, *raft.RequestVoteRequest:
		t.contacts++
		return func() { t.contacts--; t.noteContact() }
	case *raft.TimeoutNowRequest:
		t.openTimeoutNows++
		return func() { t.openTimeoutNows-- }
	}
	return func() {
		claimed := s.raft.LastContact()
		s.require(t.contacts > 0 || s.promises.byLeaderCh || !claimed.After(t.lastContact),
			"LastContact has moved without a contact")
	}
}

// checkSuccessor expects the library to choose a voter. It may have lost its vote since.
func (s *server) checkSuccessor(id raft.ServerID) {
	s.require(s.traffic.successors[id] || s.hasVote(idOf(id)),
		"LeadershipTransfer has chosen a server without a vote")
}

// checkAddress allows for heartbeats that the library has prepared before a change of address.
func (s *server) checkAddress(id raft.ServerID, address raft.ServerAddress) {
	const mostInARow = 10
	isWrong := func(each raft.Server) bool { return each.ID == id && each.Address != address }
	counts := s.traffic.misaddressed
	if counts[id]++; !s.promises.byLeaderCh || !slices.ContainsFunc(*serversOf(s.raft), isWrong) {
		counts[id] = 0
	}
	s.require(counts[id] < mostInARow, "heartbeats go to a wrong address")
}
