// Translates membership changes for the package, and its configurations for Whitewater.
package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

const maxID = 63

func contains(ids []uint64, id uint64) bool {
	for _, each := range ids {
		if each == id {
			return true
		}
	}
	return false
}

func (f *frame) members() (members raftpb.ConfState) {
	for count := f.number(); count > 0; count-- {
		if id := f.number(); f.number() == 0 {
			members.Learners = append(members.Learners, id)
		} else {
			members.Voters = append(members.Voters, id)
		}
	}
	return
}

// voterField returns the field `voter` of a member.
func voterField(members raftpb.ConfState, id uint64) (voter uint64, isMember bool) {
	if contains(members.Voters, id) {
		voter = 1
	}
	if len(members.VotersOutgoing) > 0 {
		voter *= 2
	}
	if contains(members.VotersOutgoing, id) {
		voter++
	}
	return voter, voter > 0 || contains(members.Learners, id)
}

// changeMembers proposes the next step. The package ignores it while another one is in progress.
func (s *server) changeMembers(target raftpb.ConfState, isJoint bool) {
	status := s.BasicStatus()
	if status.RaftState != raft.StateLeader || len(s.members.VotersOutgoing) > 0 {
		return
	}
	// A leader that removes itself would never step down, so it lets another one do that.
	for _, id := range s.members.Voters {
		if !contains(target.Voters, status.ID) && contains(target.Voters, id) {
			s.TransferLeader(id)
			return
		}
	}
	var change raftpb.ConfChangeV2
	for id := uint64(1); id <= maxID; id++ {
		voted, was := voterField(s.members, id)
		votes, is := voterField(target, id)
		step := raftpb.ConfChangeSingle{NodeID: id, Type: raftpb.ConfChangeAddNode}
		if !is {
			step.Type = raftpb.ConfChangeRemoveNode
		} else if votes == 0 {
			step.Type = raftpb.ConfChangeAddLearnerNode
		}
		if (votes != voted || is != was) && id != status.ID && (isJoint || change.Changes == nil) {
			change.Changes = append(change.Changes, step)
		}
	}
	if change.Changes != nil {
		s.ProposeConfChange(change)
	}
}

// retireIfRemoved is for a leader that has inherited its own removal.
func (s *server) retireIfRemoved() {
	status := s.BasicStatus()
	if voter, _ := voterField(s.members, status.ID); voter == 0 && status.Lead == status.ID {
		s.TransferLeader(s.members.Voters[s.random.Intn(len(s.members.Voters))])
	}
}

// applyChange also asks for a snapshot, because a new server refuses one that doesn't name it.
func (s *server) applyChange(entry raftpb.Entry) {
	var change raftpb.ConfChangeV2
	if err := change.Unmarshal(entry.Data); err != nil {
		panic(err)
	}
	s.members, s.changed = *s.ApplyConfChange(change), entry.Index
	writeFrame('T', entry.Index)
}
