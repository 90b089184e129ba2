// The requests of clients and of the administrator.

package main

import (
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/ww"
)

// Propose doesn't count ErrLeadershipLost as a refusal, because that entry may still be committed.
func (s *server) Propose(command []byte) (isRefused bool) {
	err := s.raft.Apply(command, 0).Error()
	return err == raft.ErrNotLeader || err == raft.ErrLeadershipTransferInProgress
}

// Read follows §6.4 with the library's VerifyLeader. A leader must first commit in its own term.
func (s *server) Read() (index uint64, ok bool) {
	index, term := *s.private.commitIndex, uint64(0)
	if entry := s.log.entries[index]; entry != nil {
		term = entry.Term
	} else if all := s.snapshots.all; len(all) > 0 && all[0].Index == index {
		term = all[0].Term
	}
	isReady := s.raft.State() == raft.Leader && term == *s.private.term
	return index, isReady && s.raft.VerifyLeader().Error() == nil
}

// Compact ignores the state, because the library asks for it when it is ready.
func (s *server) Compact(uint64, []byte) { s.raft.Snapshot() }

func (s *server) Transfer(to uint64) {
	s.raft.LeadershipTransferToServer(raft.ServerID(nameOf(to)), raft.ServerAddress(nameOf(to)))
}

// ChangeMembers ignores errors, because Whitewater asks again.
func (s *server) ChangeMembers(target []ww.Member, _ bool) {
	if !s.isChanging {
		s.isChanging = true
		if step := s.nextStep(target); step != nil {
			_ = step.Error()
		}
		s.isChanging = false
	}
}

// nextStep adds a server as a learner first, as Consul does. Voters leave last.
func (s *server) nextStep(target []ww.Member) raft.Future {
	members, index := membersOf(*s.private.members), *s.private.membersIndex
	for _, wanted := range target {
		id, address := raft.ServerID(nameOf(wanted.ID)), raft.ServerAddress(nameOf(wanted.ID))
		isLearner := slices.Contains(members, ww.Member{ID: wanted.ID})
		if isLearner && wanted.Voter == 1 {
			return s.raft.AddVoter(id, address, index, 0)
		} else if !isLearner && !slices.Contains(members, ww.Member{ID: wanted.ID, Voter: 1}) {
			return s.raft.AddNonvoter(id, address, index, 0)
		}
	}
	for _, member := range members {
		id := raft.ServerID(nameOf(member.ID))
		if slices.Contains(target, member) {
			continue
		} else if slices.Contains(target, ww.Member{ID: member.ID}) {
			return s.raft.DemoteVoter(id, index, 0)
		}
		return s.raft.RemoveServer(id, index, 0)
	}
	return nil
}

func membersOf(configuration raft.Configuration) []ww.Member {
	members := make([]ww.Member, len(configuration.Servers))
	for i, each := range configuration.Servers {
		if members[i].ID = idOf(each.ID); each.Suffrage == raft.Voter {
			members[i].Voter = 1
		}
	}
	return members
}

// firstEntry is what BootstrapCluster writes.
func firstEntry(members []ww.Member) ww.Entry {
	var configuration raft.Configuration
	for _, member := range members {
		name, suffrage := nameOf(member.ID), raft.Voter
		if member.Voter == 0 {
			suffrage = raft.Nonvoter
		}
		configuration.Servers = append(configuration.Servers,
			raft.Server{Suffrage: suffrage, ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	return entryOf(&raft.Log{Term: 1, Type: raft.LogConfiguration,
		Data: raft.EncodeConfiguration(configuration)})
}
