// Replaces async.go for version 3.5.

//go:build raft35 && !async

package main

import (
	"go.etcd.io/raft/v3"

	"whitewater/ww"
)

const hasAsync = false

func configureAsync(*raft.Config, *ww.Start, uint64) {}
func (s *server) dispatch([]message)                 {}
