// Changes of members that the application rejects when it applies them, as the etcd server does
// with one that fails its validation.

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// rejectedID is the server that a change adds if all applications are to reject it.
const rejectedID = nonMember + 2

const rejectedContext = "reject this"

// proposeRejectedChange proposes a change that fails the application's validation once it is
// committed. It never takes effect, so a follower may forward it, unlike a planned change.
func (s *server) proposeRejectedChange(random uint64) {
	v1 := confChange(pb.ConfChangeAddNode, rejectedID)
	v2 := changeOf(pb.ConfChangeAddNode, rejectedID)
	v1.Context, v2.Context = []byte(rejectedContext), []byte(rejectedContext)
	s.submitChange([]pb.ConfChangeI{v1, v2}[random%2])
}

// rejects returns true for a change of proposeRejectedChange. The library's documentation says to
// skip ApplyConfChange then, but the etcd server calls it with the ID 0. So a ConfChangeV2 is
// skipped, and a ConfChange is canceled.
func (s *server) rejects(change pb.ConfChangeI) bool {
	v2 := change.AsV2()
	if len(v2.Changes) != 1 || nodeOf(v2.Changes[0]) != rejectedID {
		return false
	}
	s.require(string(v2.Context) == rejectedContext, "a change has lost its Context")
	if _, isV1 := change.AsV1(); isV1 {
		before := s.inner.tracker.ConfState()
		after := s.node.ApplyConfChange(confChange(pb.ConfChangeAddNode, raft.None))
		s.require(after.Equivalent(before) == nil, "a canceled change has taken effect")
	}
	return true
}
