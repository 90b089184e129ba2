// Proposes the changes of members that Whitewater has planned, and applies the committed ones.

package main

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

var changeTypes = [...]pb.ConfChangeType{
	ww.AddLearner: pb.ConfChangeAddLearnerNode,
	ww.AddVoter:   pb.ConfChangeAddNode,
	ww.Promote:    pb.ConfChangeAddNode,
	ww.Demote:     pb.ConfChangeAddLearnerNode,
	ww.Remove:     pb.ConfChangeRemoveNode,
}

var transitions = map[string]pb.ConfChangeTransition{
	"v1":             pb.ConfChangeTransitionAuto,
	"auto":           pb.ConfChangeTransitionAuto,
	"joint-implicit": pb.ConfChangeTransitionJointImplicit,
	"joint-explicit": pb.ConfChangeTransitionJointExplicit,
}

func isChange(e entry) bool { return get(e.Type) != pb.EntryNormal }

func (s *server) changeMembers(planned []ww.Change) {
	if s.formOfChanges == "v1" && len(planned) == 1 {
		s.proposeChange(confChange(changeTypes[planned[0].Kind], planned[0].ID))
		return
	}
	change := &pb.ConfChangeV2{Transition: set(transitions[s.formOfChanges])}
	for _, each := range planned {
		single := confChange(changeTypes[each.Kind], each.ID)
		change.Changes = append(change.Changes, single.AsV2().Changes...)
	}
	s.proposeChange(change)
}

// leaveJointConfiguration proposes the empty change if the library leaves that to its user. Any
// proposal may get lost, so it tries again after an election timeout.
func (s *server) leaveJointConfiguration() {
	isExplicit := len(s.members.VotersOutgoing) > 0 && !get(s.members.AutoLeave)
	if isExplicit && s.leads() && s.now >= s.nextLeave {
		s.nextLeave = s.now + s.electionTimeout
		s.proposeChange(&pb.ConfChangeV2{})
	}
}

// proposeEmptyChange proposes a ConfChangeV2 without changes, and with any of the transitions. With
// the automatic one, it ends a joint configuration. The library has to ignore all other cases.
func (s *server) proposeEmptyChange(random uint64) {
	transition := pb.ConfChangeTransition(random % uint64(len(pb.ConfChangeTransition_name)))
	s.submitChange(&pb.ConfChangeV2{Transition: set(transition), Context: []byte("empty")})
}

// proposeChange relies on the library to ignore a change while another one is in progress.
func (s *server) proposeChange(change pb.ConfChangeI) {
	// It may have stepped down since its latest Ready. It would then forward the change, which
	// could arrive after other changes, and remove the last voter.
	if *s.inner.state == raft.StateLeader {
		s.submitChange(change)
	}
}

// submitChange passes a change to the library, behind the proposals that wait.
func (s *server) submitChange(change pb.ConfChangeI) {
	if len(s.proposals.entries) == 0 {
		s.node.ProposeConfChange(change) // if it is dropped, it comes again
		return
	}
	kind, data, err := pb.MarshalConfChange(change)
	check(err)
	s.proposals.entries = append(s.proposals.entries, field(&pb.Entry{Type: set(kind), Data: data}))
	s.proposeBatch()
}

func (s *server) applyChange(e entry) {
	s.Report(s.Status()) // the old members have committed the entry
	index, change := get(e.Index), changeIn(e)
	if s.rejects(change) {
		return
	}
	s.setMembers(field(s.node.ApplyConfChange(change)), index)
	s.checkStepDown()
	s.disk.membersIndex = index
	if s.snapshotsAtOnce {
		s.TakeSnapshot(index)
	}
}

func changeIn(e entry) pb.ConfChangeI {
	if get(e.Type) == pb.EntryConfChange {
		change := &pb.ConfChange{}
		unmarshal(e.Data, change)
		return change
	}
	change := &pb.ConfChangeV2{}
	unmarshal(e.Data, change)
	return change
}

// setMembers takes the index of their entry, or 0 if they are from a snapshot.
func (s *server) setMembers(members confState, index uint64) {
	s.members = members
	s.nextLeave = s.now
	if s.leavesLate {
		s.nextLeave += s.electionTimeout
	}
	s.status.MembersIndex = index
	s.status.Members = listed(members)
}

// listed returns the members in the form of a status.
func listed(members confState) (list []ww.Member) {
	ids := slices.Concat(members.Voters, members.VotersOutgoing, members.Learners)
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		list = append(list, ww.Member{ID: id, Voter: voterFieldIn(members, id)})
	}
	return list
}

func (s *server) voterField(id uint64) uint64 { return voterFieldIn(s.members, id) }

// voterFieldIn returns the field Voter of a ww.Member.
func voterFieldIn(members confState, id uint64) (voter uint64) {
	if slices.Contains(members.Voters, id) {
		voter = 1
	}
	if len(members.VotersOutgoing) > 0 {
		voter <<= 1
	}
	if slices.Contains(members.VotersOutgoing, id) {
		voter |= 1
	}
	return voter
}
