// Reads the state of a server for the checks.

package main

import (
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/ww"
)

func (s *server) Status() ww.Status {
	s.roster.follow(*serversOf(s.raft))
	role := s.role()
	return ww.Status{
		Role:   role,
		Term:   *termOf(s.raft),
		Leader: idOf(*leaderOf(s.raft)),
		// The library doesn't raise its commit index for a snapshot.
		CommitIndex:  max(*commitIndexOf(s.raft), s.machine.applied),
		MatchIndex:   s.matchIndexes(role),
		Members:      s.roster.members,
		MembersIndex: *serversIndexOf(s.raft),
	}
}

// followRole lets the checks see each elected leader, however briefly it leads. An Observer's
// filter runs in the goroutine that has changed the state, before it can change the term.
func (s *server) followRole() {
	s.raft.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if _, isOfState := o.Data.(raft.RaftState); isOfState {
			s.NoteRole()
		}
		return false
	}))
}

// role returns the server's role. The library has one state for candidates and pre-candidates, so a
// candidate is recognized by its saved vote for itself.
func (s *server) role() ww.Role {
	state, term := s.raft.State(), *termOf(s.raft)
	hasBegunPreVote := s.transport.preVoteTerm > term
	switch {
	case state == raft.Leader:
		return ww.Leader
	case state == raft.Candidate && s.stable.voteIn(term) == s.ID && !hasBegunPreVote:
		return ww.Candidate
	case state == raft.Candidate:
		return ww.PreCandidate
	case slices.Contains(s.roster.members, ww.Member{ID: s.ID}):
		return ww.Learner
	}
	return ww.Follower
}

// matchIndexes returns a leader's match index for each member, and nil for other roles. The library
// only tracks voters, and starts again at 0 after a promotion. So a demoted voter keeps its last
// known index until the library has a higher one.
func (s *server) matchIndexes(role ww.Role) []uint64 {
	matches := s.roster.matches
	if role != ww.Leader {
		clear(matches)
		clear(s.roster.demotedAt)
		return nil
	}
	if ofVoters := matchIndexesOf(s.raft); ofVoters != nil { // nil just after the election
		for i, member := range s.roster.servers {
			match, isTracked := (*ofVoters)[member.ID]
			if !isTracked {
				s.roster.demotedAt[member.ID] = matches[i]
			}
			matches[i] = max(match, s.roster.demotedAt[member.ID])
		}
	}
	return matches
}

// roster caches the member lists of a status, because Status is called each time a goroutine blocks
// or yields.
type roster struct {
	servers []raft.Server
	members []ww.Member // the same servers, in Whitewater's form
	matches []uint64    // the match index of each

	demotedAt map[raft.ServerID]uint64 // the match index that a member had when it lost its vote
}

// follow updates the roster if the configuration has changed. It keeps a copy, because the library
// is free to change its own slice in place.
func (r *roster) follow(servers []raft.Server) {
	if slices.Equal(servers, r.servers) {
		return
	}
	known, demotedAt := map[raft.ServerID]uint64{}, r.demotedAt
	for i, member := range r.servers {
		known[member.ID] = r.matches[i]
	}
	*r = roster{servers: slices.Clone(servers), demotedAt: map[raft.ServerID]uint64{}}
	for _, member := range servers {
		r.members = append(r.members, memberOf(member))
		r.matches = append(r.matches, known[member.ID])
		r.demotedAt[member.ID] = demotedAt[member.ID]
	}
}
