// Takes the place of newer_features.go before version 1.5.0.

//go:build raft11

package main

import (
	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const defaultDepth = greatestDepth

// The field got its later name between versions 1.3.0 and 1.3.11.
var leaderField = func() string {
	if _, err := sim.FindField[raft.Raft, raft.ServerAddress]("leader"); err == nil {
		return "leader"
	}
	return "leaderAddr"
}()

var (
	newerOptions    []ww.Option
	newerOperations []operation
)

func configureNewerFeatures(*raft.Config, *sim.Node) {}
func (s *server) startNewerFeatures()                {}
