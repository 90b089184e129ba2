// Takes the place of newer_features.go for version 1.1.2, which Debian 12 has.

//go:build raft11

package main

import (
	"cmp"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const (
	leaderField  = "leader"
	defaultDepth = greatestDepth
)

// The Makefile builds without modules, so Go doesn't know the version.
var version = cmp.Or(ww.VersionOf("github.com/hashicorp/raft"), "1.1.2")

var newerOptions []ww.Option

func configureNewerFeatures(*raft.Config, *sim.Node) {}
func (s *server) startNewerFeatures()                {}
