// Connects etcd's raft to Whitewater, with package ww of the module in ../go.
//
// This file passes the events to the package. handleReady is the loop that its documentation asks
// for: save, send, apply. A save blocks if it must, so the program needs no goroutines.
package main

import (
	"bytes"
	"io"
	"log"
	"math/rand"
	"time"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"

	"whitewater/ww"
)

const ticksPerHeartbeat = 5

type server struct {
	*ww.Harness
	node *raft.RawNode
	disk
	random                 *rand.Rand
	nextTick, tickInterval time.Duration
	life                   []byte // the ID and the incarnation, which make a read's context unique
	isRecorded             bool
	applied                uint64
	members                raftpb.ConfState // the latest configuration that has been applied
	tracker                *tracker.ProgressTracker
	// The status last reported to Whitewater; its slices are reused.
	told ww.Status
}

func main() {
	ww.Serve(ww.Raft{Name: "etcd raft", Version: version,
		Supports: ww.SupportsReads | ww.SupportsPreVote | ww.SupportsCheckQuorum |
			ww.SupportsMembership | ww.SupportsLearners | ww.SupportsSnapshots |
			ww.SupportsTransfer | ww.SupportsJointConsensus | ww.AppliesMembers |
			ww.SupportsFollowerReads,
		// Package raft forbids using a server ID twice, and wants its writes in order.
		Needs:   ww.NeedsNewIDs | ww.NeedsOneLog,
		Obeys:   ww.ObeysBatch | ww.ObeysInflight | ww.ObeysKeep,
		Options: []ww.Option{{Name: "forwarding", Values: "off on"}}}, start)
}

func start(harness *ww.Harness, from *ww.Start) ww.Server {
	s := &server{Harness: harness, disk: load(harness, from), isRecorded: from.IsRecorded,
		random:       rand.New(rand.NewSource(int64(from.Seed))),
		tickInterval: from.HeartbeatInterval / ticksPerHeartbeat,
		life:         append(bytesOf(from.ID), bytesOf(from.Incarnation)...)}
	s.nextTick, s.applied = from.Now+s.tickInterval, from.Snapshot.Index
	s.setMembers(s.initial, 0)
	var logs io.Writer = io.Discard
	if from.IsRecorded {
		logs = harness
	}
	drawFrom(s.random)
	node, err := raft.NewRawNode(&raft.Config{
		ID: from.ID, Storage: &s.disk, PreVote: from.PreVote, CheckQuorum: from.CheckQuorum,
		// Only the shortest election timeout can be set. Package raft takes twice that as the
		// longest.
		ElectionTick:  int((from.ElectionTimeoutMin + s.tickInterval - 1) / s.tickInterval),
		HeartbeatTick: ticksPerHeartbeat,
		// Package raft limits a batch in bytes, not entries, and an entry has at least 6 bytes.
		MaxSizePerMsg:             6 * from.Batch,
		MaxCommittedSizePerReady:  1 << 20,
		MaxInflightMsgs:           int(from.Inflight),
		DisableProposalForwarding: from.Options["forwarding"] == "off",
		Logger:                    &raft.DefaultLogger{Logger: log.New(logs, "", 0)}})
	check(err)
	s.node, s.tracker = node, trackerOf(node)
	s.handleReady()
	return s
}

func (s *server) Step(event ww.Event) {
	drawFrom(s.random)
	switch event.Kind {
	case ww.Tick:
		s.nextTick = event.Now + s.tickInterval
		s.node.Tick()
		s.retireIfRemoved()
	case ww.Received:
		var message raftpb.Message
		check(message.Unmarshal(event.Data))
		s.node.Step(message) // an error only says that the message was ignored
	case ww.Propose:
		if s.node.Propose(event.Data) != nil {
			s.Refuse(event.ID, s.node.BasicStatus().Lead)
		}
	case ww.Read:
		if s.node.BasicStatus().Lead == raft.None {
			s.Refuse(event.ID, 0) // package raft would silently drop a read without a leader
		} else {
			s.node.ReadIndex(append(bytesOf(event.ID), s.life...))
		}
	case ww.ChangeMembers:
		target, isJoint := event.Members()
		s.changeMembers(confStateOf(target), isJoint)
	case ww.TransferLeadership:
		s.node.TransferLeader(event.Peer)
	case ww.SnapshotTaken:
		// Skip a snapshot from before the latest change of members.
		if event.ID >= s.told.MembersIndex {
			s.compact(event.ID, event.Data, s.members)
		}
	}
	s.handleReady()
}

func (s *server) handleReady() {
	for s.node.HasReady() {
		ready := s.node.Ready()
		s.save(ready)
		s.send(ready.Messages)
		s.apply(ready)
		s.node.Advance(ready)
	}
}

func (s *server) apply(ready raft.Ready) {
	if snapshot := ready.Snapshot; !raft.IsEmptySnap(snapshot) {
		s.Restore(snapshot.Metadata.Index, snapshot.Data)
		s.applied = snapshot.Metadata.Index
		s.setMembers(snapshot.Metadata.ConfState, 0)
	}
	for _, entry := range ready.CommittedEntries {
		switch kindOf(entry) {
		case ww.Command:
			s.Apply(entry.Index, entry.Data)
		case ww.Configuration:
			s.applyChange(entry)
		}
		s.applied = entry.Index
	}
	for _, read := range ready.ReadStates {
		if bytes.HasSuffix(read.RequestCtx, s.life) { // skip reads from before a crash
			s.ServeRead(numberIn(read.RequestCtx), read.Index)
		}
	}
}

func (s *server) Status() ww.Status {
	status, told := s.node.BasicStatus(), &s.told
	told.Role, told.Leader, told.Term = roles[status.RaftState], status.Lead, status.Term
	told.CommitIndex, told.AppliedIndex, told.NextTick = status.Commit, s.applied, s.nextTick
	told.MatchIndex, told.VotesReceived = told.MatchIndex[:0], told.VotesReceived[:0]
	for _, member := range told.Members {
		if status.RaftState == raft.StateLeader {
			told.MatchIndex = append(told.MatchIndex, s.tracker.Progress[member.ID].Match)
		} else if status.RaftState == raft.StateCandidate {
			told.VotesReceived = append(told.VotesReceived, s.tracker.Votes[member.ID])
		}
	}
	if status.RaftState == raft.StateFollower && contains(s.members.Learners, status.ID) {
		told.Role = ww.Learner
	}
	return *told
}

var roles = [...]ww.Role{raft.StateFollower: ww.Follower,
	raft.StatePreCandidate: ww.PreCandidate, raft.StateCandidate: ww.Candidate,
	raft.StateLeader: ww.Leader}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
