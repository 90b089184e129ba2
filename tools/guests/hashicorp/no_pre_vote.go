// Takes the place of pre_vote.go before version 1.7.0.

//go:build raft16 || raft11

package main

import (
	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const preVote = ww.NeverPreVote

func configurePreVote(*raft.Config, *sim.Node) {}

func newPreVote() any                { return nil }
func describePreVote(any) ww.Message { panic("this version answers no pre-votes") }
