// The first members of a cluster, and the requests of its administrator.

package main

import (
	"github.com/hashicorp/raft"

	"whitewater/ww"
)

// firstEntry returns what BootstrapCluster writes.
func firstEntry(members []ww.Member) ww.Entry {
	config := raft.DefaultConfig()
	config.LocalID = serverOf(members[0]).ID
	store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	check(raft.BootstrapCluster(config, store, store, snapshots, nil, configurationOf(members)))
	var entry raft.Log
	check(store.GetLog(1, &entry))
	return entryOf(&entry)
}

// bootstrapAgain relies on the library's promise that a second attempt fails, and does no harm.
func (s *server) bootstrapAgain() {
	if s.raft.BootstrapCluster(configurationOf(s.Members)).Error() == nil {
		s.Fail("a second bootstrap has succeeded")
	}
}

// Compact ignores the state, because the library asks for it when it is ready.
func (s *server) Compact(uint64, []byte) { s.raft.Snapshot() }

func (s *server) Transfer(to uint64) {
	successor := serverOf(ww.Member{ID: to})
	s.raft.LeadershipTransferToServer(successor.ID, successor.Address)
}

// Change ignores errors, because Whitewater asks again. The library refuses the step if the
// members from which it was planned have changed meanwhile.
func (s *server) Change(step []ww.Change) {
	change, plannedFrom := step[0], *serversIndexOf(s.raft)
	if change.ID == s.ID && s.Options["handover"] == "on" {
		if s.raft.LeadershipTransfer().Error() == nil {
			return
		}
	}
	if change.Kind == ww.Promote && s.Options["autopilot"] == "on" && !s.hasCaughtUp(change.ID) {
		return
	}
	target, timeout := serverOf(ww.Member{ID: change.ID}), s.ElectionTimeoutMin
	switch change.Kind {
	case ww.AddLearner:
		s.raft.AddNonvoter(target.ID, target.Address, plannedFrom, timeout)
	case ww.AddVoter, ww.Promote:
		s.raft.AddVoter(target.ID, target.Address, plannedFrom, timeout)
	case ww.Demote:
		s.raft.DemoteVoter(target.ID, plannedFrom, timeout)
	case ww.Remove:
		s.raft.RemoveServer(target.ID, plannedFrom, timeout)
	}
}

func configurationOf(members []ww.Member) (configuration raft.Configuration) {
	for _, member := range members {
		configuration.Servers = append(configuration.Servers, serverOf(member))
	}
	return configuration
}

func serverOf(member ww.Member) raft.Server {
	name := nameOf(member.ID)
	server := raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)}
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
