// Calls that the library must ignore or survive, as from an operator with an outdated view.

package main

import (
	"math/rand/v2"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// nonMember is an ID that no server of a scenario has.
const nonMember = maxID + 1

// callNeedlessly makes, one time in three, a random call that the library must ignore or survive.
// It isn't called after ticks, messages, or saves, so an idle cluster stays idle.
func (s *server) callNeedlessly() {
	random := rand.New(s.random)
	if len(s.status.Members) == 0 || random.IntN(3) != 0 {
		return
	}
	id := s.status.Members[random.IntN(len(s.status.Members))].ID
	if id == s.id {
		id = nonMember
	}
	isLeader := *s.inner.state == raft.StateLeader
	switch random.IntN(8) {
	case 0:
		s.node.ReportUnreachable(id)
	case 1:
		s.node.ReportSnapshot(id, raft.SnapshotFailure)
	case 2:
		if isLeader || !s.isVoterNow(s.id) {
			s.expectNoEffect("Campaign", func() { s.node.Campaign() })
		}
	case 3:
		if isLeader {
			s.expectNoEffect("ForgetLeader", s.forgetLeader)
		}
	case 4:
		if isLeader && !s.isVoterNow(id) {
			s.expectNoEffect("TransferLeader", func() { s.node.TransferLeader(id) })
		}
	case 5:
		s.stepMisdirected()
	case 6:
		s.proposeChange(s.needlessChange(id, random))
	case 7:
		s.checkInvalidChanges()
	}
}

// isVoterNow returns true if the server votes in the library's current configuration. That can be
// ahead of s.members, because the library adopts a snapshot's members before the snapshot is saved.
func (s *server) isVoterNow(id uint64) bool {
	_, isVoter := s.inner.tracker.Voters.IDs()[id]
	return isVoter
}

func (s *server) expectNoEffect(name string, call func()) {
	before := s.node.BasicStatus()
	call()
	after := s.node.BasicStatus()
	s.require(after.SoftState == before.SoftState && get(after.Term) == get(before.Term) &&
		after.LeadTransferee == before.LeadTransferee, "a needless "+name+" has an effect")
}

// stepMisdirected checks that the library ignores two messages from a non-member: MsgHup, which
// must never come from the network, and a MsgAppResp with a higher term.
func (s *server) stepMisdirected() {
	for _, kind := range []pb.MessageType{pb.MsgHup, pb.MsgAppResp} {
		m := &pb.Message{Type: set(kind), From: set[uint64](nonMember), Term: set(s.disk.term + 1)}
		s.expectNoEffect("Step", func() { s.node.Step(field(m)) })
	}
}

// needlessChange returns a change that leaves the members as they are, or that ends a joint
// configuration.
func (s *server) needlessChange(id uint64, random *rand.Rand) pb.ConfChangeI {
	switch choice := random.IntN(4); {
	case choice == 0:
		return &pb.ConfChangeV2{}
	case choice == 1:
		return confChange(pb.ConfChangeAddNode, raft.None) // this is how etcd cancels a change
	case id == nonMember:
		return confChange(pb.ConfChangeRemoveNode, id)
	case s.voterField(id) == 0:
		return confChange(pb.ConfChangeAddLearnerNode, id)
	}
	return confChange(pb.ConfChangeAddNode, id)
}
