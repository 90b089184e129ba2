// Translates membership changes for package raft, and its configurations for Whitewater.
package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"

	"whitewater/ww"
)

const maxID = 63

func contains(ids []uint64, id uint64) bool {
	for _, member := range ids {
		if member == id {
			return true
		}
	}
	return false
}

func confStateOf(members []ww.Member) (state raftpb.ConfState) {
	for _, member := range members {
		if member.Voter == 0 {
			state.Learners = append(state.Learners, member.ID)
		} else {
			state.Voters = append(state.Voters, member.ID)
		}
	}
	return state
}

// voterField returns the value of ww.Member.Voter for a server, and whether it is a member.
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

// setMembers adopts a configuration. `index` is that of its entry, or 0 if it has no entry.
func (s *server) setMembers(members raftpb.ConfState, index uint64) {
	s.members, s.told.Members, s.told.MembersIndex = members, listed(members), index
}

// listed returns the members in the form of a status.
func listed(members raftpb.ConfState) (list []ww.Member) {
	for id := uint64(1); id <= maxID; id++ {
		if voter, isMember := voterField(members, id); isMember {
			list = append(list, ww.Member{ID: id, Voter: voter})
		}
	}
	return list
}

// changeMembers proposes the next change toward `target`. Package raft ignores it while another
// change is in progress.
func (s *server) changeMembers(target raftpb.ConfState, isJoint bool) {
	status := s.node.BasicStatus()
	if status.RaftState != raft.StateLeader || len(s.members.VotersOutgoing) > 0 {
		return
	}
	// A leader doesn't step down when it loses its vote, so it lets a successor remove it.
	if !contains(target.Voters, status.ID) {
		for _, id := range target.Voters {
			if contains(s.members.Voters, id) {
				s.node.TransferLeader(id)
				return
			}
		}
		target.Voters = append(target.Voters, status.ID)
	}
	steps := stepsBetween(s.members, target)
	if len(steps) > 1 && !isJoint {
		steps = steps[:1]
	}
	if len(steps) > 0 {
		s.node.ProposeConfChange(raftpb.ConfChangeV2{Changes: steps})
	}
}

// stepsBetween returns the single changes that lead from one configuration to another. New voters
// come first, so that no step leaves the cluster without a voter.
func stepsBetween(from, to raftpb.ConfState) []raftpb.ConfChangeSingle {
	var gains, others []raftpb.ConfChangeSingle
	for id := uint64(1); id <= maxID; id++ {
		voted, was := voterField(from, id)
		votes, is := voterField(to, id)
		switch step := (raftpb.ConfChangeSingle{NodeID: id}); {
		case votes > voted:
			step.Type = raftpb.ConfChangeAddNode
			gains = append(gains, step)
		case was && !is:
			step.Type = raftpb.ConfChangeRemoveNode
			others = append(others, step)
		case votes < voted || is && !was:
			step.Type = raftpb.ConfChangeAddLearnerNode
			others = append(others, step)
		}
	}
	return append(gains, others...)
}

// retireIfRemoved transfers the leadership if this server leads but is no longer a voter. That
// happens if n1 proposes to remove n2, and n2 becomes leader before the change is applied.
func (s *server) retireIfRemoved() {
	status := s.node.BasicStatus()
	if voter, _ := voterField(s.members, status.ID); voter == 0 && status.Lead == status.ID {
		s.node.TransferLeader(s.members.Voters[s.random.Intn(len(s.members.Voters))])
	}
}

// applyChange applies a change of members, and asks for a new snapshot, because a new server
// refuses a snapshot that doesn't list it.
func (s *server) applyChange(entry raftpb.Entry) {
	var change raftpb.ConfChangeV2
	check(change.Unmarshal(entry.Data))
	s.Report(s.Status()) // report the commit while the old members still apply
	s.setMembers(*s.node.ApplyConfChange(change), entry.Index)
	s.TakeSnapshot(entry.Index)
}
