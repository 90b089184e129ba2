// Replaces async.go for version 3.5.

//go:build raft35 && !async

package main

import (
	"go.etcd.io/raft/v3"

	"whitewater/ww"
)

const hasAsync = false

// If the window is full, this version takes one append for lost at each answer to a heartbeat.
const hasStrictWindow = false

func configureAsync(*raft.Config, *ww.Start, uint64) {}
func (s *server) dispatch([]message)                 {}
