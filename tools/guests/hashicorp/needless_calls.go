// Calls that the library must refuse or survive, as from an operator with an outdated view.

package main

import (
	"math"
	"math/rand"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"whitewater/ww"
)

// nonMember is a server that no scenario has.
var nonMember = serverOf(ww.Member{ID: 64, Voter: 1})

// callNeedlessly makes a random call that the library must refuse or survive. No change passes 0 as
// its prevIndex, so a delayed one can't take effect on a later configuration.
func (s *server) callNeedlessly() {
	servers, index := *serversOf(s.raft), max(*serversIndexOf(s.raft), 1)
	if len(servers) == 0 { // it waits to be added
		servers = []raft.Server{nonMember}
	}
	member, leads := servers[rand.Intn(len(servers))], s.raft.State() == raft.Leader
	isOnlyVoter := s.hasVote(s.ID) && !slices.ContainsFunc(servers, func(other raft.Server) bool {
		return other.Suffrage == raft.Voter && idOf(other.ID) != s.ID
	})
	refuses := func(change func() raft.Future) {
		s.require(s.await(changeOfMembers, change) != nil, "an invalid change has succeeded")
	}
	switch choice := rand.Intn(8); {
	case choice == 0:
		s.verifyLeader()
	case choice == 1 && !leads:
		s.barrier()
	case choice == 2 && (!leads || isOnlyVoter):
		s.transferToAnybody()
	case choice == 3:
		s.transferTo(nonMember)
	case choice == 4:
		refuses(func() raft.Future { return s.raft.RemoveServer(nonMember.ID, math.MaxUint64, 0) })
	case choice == 5:
		taken := member.Address
		refuses(func() raft.Future { return s.raft.AddVoter(nonMember.ID, taken, index, 0) })
	case choice == 6 && isOnlyVoter:
		self := raft.ServerID(nameOf(s.ID))
		refuses(func() raft.Future { return s.raft.DemoteVoter(self, index, 0) })
	case choice == 7 && idOf(member.ID) != s.ID:
		s.move(member, index)
	}
}

// move changes a member's address, once, and checks the resulting configuration. For a voter, it
// may use AddNonvoter, which promises to update the address and to leave the vote alone.
func (s *server) move(member raft.Server, index uint64) {
	const domain = ".moved"
	if strings.HasSuffix(string(member.Address), domain) {
		return
	}
	add := s.raft.AddNonvoter
	if member.Suffrage == raft.Voter && rand.Intn(2) == 0 {
		add = s.raft.AddVoter
	}
	member.Address += domain
	change := add(member.ID, member.Address, index, 0)
	if change.Error() == nil && change.Index() == *serversIndexOf(s.raft) {
		s.require(slices.Contains(*serversOf(s.raft), member), "a change of address has gone wrong")
	}
}
