// Replaces version.go and encoding.go for versions 3.5 and 3.6, whose protocol buffers hold values.

//go:build raft36 || raft35

package main

import pb "go.etcd.io/raft/v3/raftpb"

type (
	message   = pb.Message
	entry     = pb.Entry
	snapshot  = pb.Snapshot
	hardState = pb.HardState
	confState = pb.ConfState
)

const smallestEntry = 6

func get[T any](field T) T        { return field }
func set[T any](value T) T        { return value }
func field[T any](pointer *T) T   { return *pointer }
func pointerTo[T any](field T) *T { return &field }

func confChange(kind pb.ConfChangeType, id uint64) *pb.ConfChange {
	return &pb.ConfChange{Type: kind, NodeID: id}
}

func nodeOf(change pb.ConfChangeSingle) uint64 { return change.NodeID }

func marshal(from interface{ Marshal() ([]byte, error) }) []byte { return must(from.Marshal()) }

func unmarshal(data []byte, into interface{ Unmarshal([]byte) error }) {
	check(into.Unmarshal(data))
}

func encode(data []byte, m message) []byte { return append(data, marshal(&m)...) }

func decode(data []byte) (m message) {
	unmarshal(data, &m)
	return m
}
