// The types of version 3.7, where each field of a protocol buffer is a pointer.
//
// In 3.6, they are values, and have no getters. The other files fit both, because they use the
// names of this one. For another version, begin here.

//go:build !raft36 && !raft35

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type (
	message   = *pb.Message
	entry     = *pb.Entry
	snapshot  = *pb.Snapshot
	hardState = *pb.HardState
	confState = *pb.ConfState
)

// smallestEntry is the encoded size of an entry without data.
const smallestEntry = 4

// get returns the value of a protobuf field, or zero if the field isn't set.
func get[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

// set converts a number or flag into the type of a protobuf field, which is a pointer in 3.7.
func set[T any](value T) *T { return &value }

// field converts a pointer to a protobuf struct into the form that the library uses: a pointer in
// 3.7, and a value in 3.6. pointerTo converts it back.
func field[T any](pointer *T) *T   { return pointer }
func pointerTo[T any](field *T) *T { return field }

func confChange(kind pb.ConfChangeType, id uint64) *pb.ConfChange {
	return &pb.ConfChange{Type: &kind, NodeId: &id}
}

func nodeOf(change *pb.ConfChangeSingle) uint64 { return change.GetNodeId() }

func marshal(from proto.Message) []byte { return must(proto.Marshal(from)) }

func unmarshal(data []byte, into proto.Message) { check(proto.Unmarshal(data, into)) }
