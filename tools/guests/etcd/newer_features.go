// The parts of the library that came or changed with version 3.6.

//go:build !raft35

package main

import (
	"context"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

const mayAppendToEntries = true

func configureNewerFeatures(config *raft.Config, from *ww.Start, inflightBytes uint64) {
	configureAsync(config, from, inflightBytes)
	config.StepDownOnRemoval = from.Options["step-down"] == "on"
}

func setSnapshot(m *pb.Message, snapshot *pb.Snapshot) { m.Snapshot = snapshot }

func (s *server) forgetLeader() { s.node.(interface{ ForgetLeader() error }).ForgetLeader() }

func (n *steppedNode) ForgetLeader() error {
	defer n.wait()
	return n.node.ForgetLeader(context.Background())
}
