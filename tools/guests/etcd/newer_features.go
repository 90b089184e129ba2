// The parts of the library that came or changed with version 3.6.

//go:build !raft35

package main

import (
	"context"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

const trackerField, mayAppendToEntries = "trk", true

func configureNewerFeatures(config *raft.Config, from *ww.Start, inflightBytes uint64) {
	config.MaxInflightBytes = inflightBytes
	config.AsyncStorageWrites = from.Options["storage"] == "async"
	config.StepDownOnRemoval = from.Options["step-down"] == "on"
}

// dispatch passes messages to the disk, the state machine, or the network (AsyncStorageWrites).
func (s *server) dispatch(messages []message) {
	for i, m := range messages {
		switch get(m.To) {
		case raft.LocalAppendThread:
			s.save(write{
				state:    field(&pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}),
				entries:  m.Entries,
				snapshot: m.Snapshot,
				mustSync: len(m.Responses) > 0,
				messages: m.Responses,
			})
		case raft.LocalApplyThread:
			s.applySoon(batch{entries: m.Entries, responses: m.Responses})
		default:
			s.send(messages[i : i+1])
		}
	}
}

func setSnapshot(m *pb.Message, snapshot *pb.Snapshot) { m.Snapshot = snapshot }

func (s *server) forgetLeader() { check(s.node.(interface{ ForgetLeader() error }).ForgetLeader()) }

func (n *steppedNode) ForgetLeader() error {
	defer n.wait()
	return n.node.ForgetLeader(context.Background())
}
