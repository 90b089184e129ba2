// The promises of the library that only its transport can check.

package main

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// traffic holds what the checks of the library's API need to know about a server's messages.
type traffic struct {
	openTimeoutNows int // TimeoutNow requests that are being handled
	contacts        int // requests that are being handled, and may count for LastContact
	lastContact     time.Time
	successors      map[raft.ServerID]bool // the servers that a transfer was allowed to choose
	misaddressed    map[raft.ServerID]int  // consecutive heartbeats to an outdated address
}

func newTraffic() traffic {
	return traffic{successors: map[raft.ServerID]bool{}, misaddressed: map[raft.ServerID]int{}}
}

func (t *traffic) noteContact() { t.lastContact = time.Now() }

// checkHandling notes that a request is being handled, and returns a function to call afterwards.
// It checks that a request such as a pre-vote doesn't advance LastContact, "the time of last
// contact by a leader", by which applications bound stale reads. The library deliberately also
// counts a vote, and its own leadership.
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
		mayLead := s.promises.byLeaderCh || s.promises.isElected
		s.require(t.contacts > 0 || mayLead || !claimed.After(t.lastContact),
			"LastContact has moved without a contact")
	}
}

// checkSuccessor checks that the target of a TimeoutNow is a voter, was one when a transfer began,
// or was named by the caller.
func (s *server) checkSuccessor(id raft.ServerID) {
	s.require(s.traffic.successors[id] || s.hasVote(idOf(id)),
		"LeadershipTransfer has chosen a server without a vote")
}

// checkAddress fails the run if ten heartbeats in a row go to a server's old address. A few may,
// because the library has prepared them before the address changed.
func (s *server) checkAddress(id raft.ServerID, address raft.ServerAddress) {
	const mostInARow = 10
	isWrong := func(member raft.Server) bool { return member.ID == id && member.Address != address }
	counts := s.traffic.misaddressed
	if counts[id]++; !s.promises.byLeaderCh || !slices.ContainsFunc(*serversOf(s.raft), isWrong) {
		counts[id] = 0
	}
	s.require(counts[id] < mostInARow, "heartbeats go to a wrong address")
}

func (s *server) checkSize(request *raft.AppendEntriesRequest) {
	s.requireAlways(uint64(len(request.Entries)) <= s.Batch,
		"a request has more than MaxAppendEntries")
}

// checkTerms fails the run if a follower has accepted a request that names an entry of a later term
// than its own. If n1 led term 2, and now follows the leader of term 4, its log and its commit
// index aren't those of term 2. A follower that takes them in term 2 still obeys the leader of term
// 3, who may replace them.
func (s *server) checkTerms(request *raft.AppendEntriesRequest, isAccepted bool) {
	_, latest := lastEntryOf(request)
	if committed := s.log.entries[request.LeaderCommitIndex]; committed != nil {
		latest = max(latest, committed.Term)
	}
	s.requireAlways(!isAccepted || latest <= request.Term, "a request is ahead of its term")
}
