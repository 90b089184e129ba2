// The first members of a cluster, and the requests of its administrator.

package main

import (
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/ww"
)

// firstEntry returns the configuration entry that BootstrapCluster writes at index 1.
func firstEntry(members []ww.Member) ww.Entry {
	config := raft.DefaultConfig()
	config.LocalID = serverOf(members[0]).ID
	store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	check(raft.BootstrapCluster(config, store, store, snapshots, nil, configurationOf(members)))
	var entry raft.Log
	check(store.GetLog(1, &entry))
	return entryOf(&entry)
}

// bootstrapAgain calls BootstrapCluster on a server that has been bootstrapped. The library
// promises to refuse that, so a success fails the run.
func (s *server) bootstrapAgain() {
	if s.raft.BootstrapCluster(configurationOf(s.Members)).Error() == nil {
		breakPromise(s.Node, "a second bootstrap has succeeded")
	}
}

// Compact asks the library to take a snapshot. It ignores the offered state, because the library
// fetches the state itself, through machine.Snapshot.
func (s *server) Compact(uint64, []byte) { s.raft.Snapshot() }

func (s *server) Transfer(to uint64) { s.transferTo(serverOf(ww.Member{ID: to})) }

func (s *server) transferTo(successor raft.Server) error {
	s.traffic.successors[successor.ID] = true
	return s.transfer(func() raft.Future {
		return s.raft.LeadershipTransferToServer(successor.ID, successor.Address)
	})
}

func (s *server) transferToAnybody() error {
	for _, member := range *serversOf(s.raft) {
		if member.Suffrage == raft.Voter {
			s.traffic.successors[member.ID] = true
		}
	}
	return s.transfer(s.raft.LeadershipTransfer)
}

// transfer runs a leadership transfer, and checks that the server no longer leads its term if the
// call succeeds. An operator relies on that, and shuts the server down next.
func (s *server) transfer(call func() raft.Future) error {
	term := *termOf(s.raft)
	err := s.await("LeadershipTransfer", call)
	if err != nil {
		return err
	}
	// Shutdown ends the leader's loop, and with it the transfer, before it changes the state.
	leads := s.raft.State() == raft.Leader && *termOf(s.raft) == term && !s.isStopping
	s.require(!leads, "LeadershipTransfer has succeeded but the server still leads")
	return nil
}

const changeOfMembers = "a change of members"

// Change performs one change of members. It ignores errors, because Whitewater asks again. The
// library refuses a change whose prevIndex names a configuration that has been replaced.
func (s *server) Change(step []ww.Change) {
	change, plannedFrom := step[0], *serversIndexOf(s.raft)
	if change.ID == s.ID && s.Options["handover"] == "on" {
		if s.transferToAnybody() == nil {
			return
		}
	}
	if change.Kind == ww.Promote && s.Options["autopilot"] == "on" && !s.hasCaughtUp(change.ID) {
		return
	}
	// Whitewater asks again while a change is open. Only the first request omits the index, because
	// a repetition could otherwise undo a later step.
	if s.Options["prev-index"] == "omitted" && !s.isChanging {
		s.isChanging, plannedFrom = true, 0
		defer func() { s.isChanging = false }()
	}
	var future raft.IndexFuture
	err := s.await(changeOfMembers, func() raft.Future {
		future = s.beginChange(change, plannedFrom)
		return future
	})
	s.require(err != nil || future.Index() <= *commitIndexOf(s.raft),
		"a change of members has succeeded before it was committed")
}

func (s *server) beginChange(change ww.Change, plannedFrom uint64) raft.IndexFuture {
	target, timeout := serverOf(ww.Member{ID: change.ID}), s.ElectionTimeoutMin
	switch change.Kind {
	case ww.AddLearner:
		return s.raft.AddNonvoter(target.ID, target.Address, plannedFrom, timeout)
	case ww.AddVoter, ww.Promote:
		return s.raft.AddVoter(target.ID, target.Address, plannedFrom, timeout)
	case ww.Demote:
		return s.raft.DemoteVoter(target.ID, plannedFrom, timeout)
	}
	return s.raft.RemoveServer(target.ID, plannedFrom, timeout)
}

// hasVote returns true if the server is a voter in the latest configuration, committed or not.
func (s *server) hasVote(id uint64) bool {
	return slices.ContainsFunc(*serversOf(s.raft), func(member raft.Server) bool {
		return memberOf(member) == ww.Member{ID: id, Voter: 1}
	})
}

func configurationOf(members []ww.Member) (configuration raft.Configuration) {
	for _, member := range members {
		configuration.Servers = append(configuration.Servers, serverOf(member))
	}
	return configuration
}

func serverOf(member ww.Member) raft.Server {
	name, address := nameOf(member.ID), addressOf(member.ID)
	server := raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(address)}
	if member.Voter == 0 {
		server.Suffrage = raft.Nonvoter
	}
	return server
}

func memberOf(server raft.Server) ww.Member {
	member := ww.Member{ID: idOf(server.ID)}
	if server.Suffrage == raft.Voter {
		member.Voter = 1
	}
	return member
}
