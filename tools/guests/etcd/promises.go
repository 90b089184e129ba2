// Checks promises of the library's API that Whitewater's checks of Raft can't see.

package main

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/confchange"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// require ends the run with a finding unless isKept. The reason becomes the finding's ID.
func (s *server) require(isKept bool, reason string) {
	if !isKept && !s.hasFailed {
		s.hasFailed = true
		s.Fail("broken promise: " + reason)
	}
}

// checkReady checks that each committed entry is handed out once and in order, that new entries
// have no gap, and that Readys don't repeat forever. Whitewater itself only sees applied commands.
func (s *server) checkReady(ready *raft.Ready) {
	// Without new input, even a single voter needs only a few Readys to win and to commit.
	const mostIdleReadys = 1000
	s.idleReadys++
	s.require(s.idleReadys < mostIdleReadys, "Ready repeats without end")

	if !raft.IsEmptySnap(ready.Snapshot) {
		index := get(ready.Snapshot.Metadata.Index)
		s.require(index > s.handedOut, "a Snapshot is no newer than CommittedEntries")
		s.handedOut = index
	}
	for _, e := range ready.CommittedEntries {
		s.handedOut++
		s.idleReadys = 0
		s.require(get(e.Index) == s.handedOut, "CommittedEntries skip or repeat an entry")
	}
	for i, e := range ready.Entries {
		s.require(get(e.Index) == get(ready.Entries[0].Index)+uint64(i), "Entries have a gap")
	}
	s.checkLimits(ready)
	s.checkRecipients(ready.Messages)
	if len(ready.Entries) > 0 {
		s.checkLentEntries()
	}
}

// checkRecipients checks that a Ready has no message for this server. The function send would
// deliver one, but a real transport would drop it.
func (s *server) checkRecipients(messages []message) {
	for _, m := range messages {
		s.require(get(m.To) != s.id, "a Ready has a message to its own server")
	}
}

// checkDroppedProposal checks that the library had a reason to drop a proposal. Otherwise, the
// client's retry would hide the mistake. A leader has three: it is removed, it transfers its
// leadership, or it has reached MaxUncommittedEntriesSize, which takes an unapplied entry.
func (s *server) checkDroppedProposal() {
	status := s.node.BasicStatus()
	if status.RaftState != raft.StateLeader || s.inner.tracker.Progress[s.id] == nil {
		return
	}
	s.require(status.LeadTransferee != raft.None || s.limits.uncommitted != 0 && !s.isAllApplied(),
		"a leader drops a proposal without a reason")
}

// isAllApplied returns true if the library has heard that its whole log is saved and applied.
func (s *server) isAllApplied() bool {
	isAllSaved := !s.awaitsAdvance && len(s.disk.writes) == 0 && !s.node.HasReady()
	return isAllSaved && s.node.BasicStatus().Applied == must(s.disk.LastIndex())
}

// checkStepDown checks that a leader has obeyed StepDownOnRemoval. Otherwise, Whitewater would
// transfer its leadership, as it must without that setting, and so hide a stuck cluster.
func (s *server) checkStepDown() {
	mustStepDown := s.stepsDown && s.voterField(s.id) == 0
	s.require(!mustStepDown || *s.inner.state != raft.StateLeader, "StepDownOnRemoval is ignored")
}

// checkInitialMembers checks the members that MemoryStorage returns for a restart. The library
// doesn't get those, because they are empty until there is a snapshot.
func (s *server) checkInitialMembers() {
	_, members, err := s.disk.MemoryStorage.InitialState()
	check(err)
	s.require(s.disk.initialIndex == 0 || members.Equivalent(s.disk.initialMembers) == nil,
		"InitialState lacks the members of the snapshot")
}

// checkAnnounced checks that earlier Readys have reported the library's current SoftState and
// HardState, and that it knows what is applied. Call it only when no Ready is pending.
func (s *server) checkAnnounced() {
	status := s.node.BasicStatus()
	s.require(status.SoftState == s.soft, "no Ready has the latest SoftState")
	s.require(get(status.Term) == s.disk.term && get(status.Vote) == s.disk.vote &&
		get(status.Commit) == s.disk.commit, "no Ready has the latest HardState")
	if len(s.batches) == 0 && len(s.disk.writes) == 0 {
		s.require(status.Applied == s.handedOut, "Applied differs from what was applied")
	}
}

// checkInvalidChanges checks that a confchange.Changer refuses invalid changes of members. An
// application can validate a change that way before it proposes it; ApplyConfChange would panic.
func (s *server) checkInvalidChanges() {
	changer := confchange.Changer{Tracker: *s.inner.tracker}
	refuses := func(_ tracker.Config, _ tracker.ProgressMap, err error) {
		s.require(err != nil, "a Changer accepts an invalid change")
	}
	before := changer.Tracker.ConfState()
	if len(before.VotersOutgoing) > 0 {
		refuses(changer.EnterJoint(true, changeOf(pb.ConfChangeAddNode, nonMember).Changes...))
		refuses(changer.Simple(changeOf(pb.ConfChangeAddNode, nonMember).Changes...))
	} else {
		refuses(changer.LeaveJoint())
		refuses(changer.Simple(changeOf(pb.ConfChangeAddNode, nonMember, nonMember+1).Changes...))
		removals := changeOf(pb.ConfChangeRemoveNode, before.Voters...)
		refuses(changer.EnterJoint(true, removals.Changes...))
	}
	s.require(slices.Equal(before.Voters, s.inner.tracker.ConfState().Voters),
		"a refused change has taken effect")
}

func changeOf(kind pb.ConfChangeType, ids ...uint64) *pb.ConfChangeV2 {
	change := &pb.ConfChangeV2{}
	for _, id := range ids {
		change.Changes = append(change.Changes, confChange(kind, id).AsV2().Changes...)
	}
	return change
}
