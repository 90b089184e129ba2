// Reads a server's status from private fields, because etcd's own methods take locks.

package main

import (
	"maps"
	"slices"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"

	"whitewater/sim"
	"whitewater/ww"
)

// roles is in the order of raft.StateType, whose package depends on the version.
var roles = [...]ww.Role{ww.Follower, ww.Candidate, ww.Leader, ww.PreCandidate}

type statusReader struct {
	core                       *etcdserver.EtcdServer
	role, term, commit, leader *uint64
	isLearner                  *bool
	members                    *map[types.ID]*membership.Member
	removed                    *map[types.ID]bool
	firstLearners              []*membership.Member

	latest       ww.Status
	latestLeader uint64 // etcd's member ID, not Whitewater's
}

func newStatusReader(core *etcdserver.EtcdServer, initial []ww.Member) *statusReader {
	const raft = "r.raftNodeConfig.Node.rn.raft."
	return &statusReader{
		core:      core,
		role:      sim.Field[uint64](core, raft+"state"),
		term:      sim.Field[uint64](core, raft+"Term"),
		commit:    sim.Field[uint64](core, raft+"raftLog.committed"),
		leader:    sim.Field[uint64](core, raft+"lead"),
		isLearner: sim.Field[bool](core, raft+"isLearner"),
		members:   sim.Field[map[types.ID]*membership.Member](core, "cluster.members"),
		removed:   sim.Field[map[types.ID]bool](core, "cluster.removed"),

		firstLearners: firstLearners(initial),
	}
}

// missingLearners returns the initial learners that addFirstLearners has yet to add. Status already
// lists them as members.
func (r *statusReader) missingLearners() []*membership.Member {
	return slices.DeleteFunc(slices.Clone(r.firstLearners), func(learner *membership.Member) bool {
		return (*r.members)[learner.ID] != nil || (*r.removed)[learner.ID]
	})
}

// Status returns the server's state. It runs each time a goroutine blocks or yields, so it rebuilds
// the list of members only if the applied index or the leader has changed.
func (r *statusReader) Status() ww.Status {
	now, applied := &r.latest, r.core.AppliedIndex()
	if applied != now.AppliedIndex || *r.leader != r.latestLeader {
		now.Members = membersOf(slices.AppendSeq(r.missingLearners(), maps.Values(*r.members)))
		now.Leader, r.latestLeader = 0, *r.leader
		if leader := (*r.members)[types.ID(*r.leader)]; leader != nil {
			now.Leader = machineOf(leader)
		}
	}
	now.Role, now.Term, now.CommitIndex = roles[*r.role], *r.term, *r.commit
	now.AppliedIndex = applied
	if *r.isLearner {
		now.Role = ww.Learner
	}
	return *now
}
