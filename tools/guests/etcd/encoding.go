// Encodes messages for the network.
//
// Package proto allocates each number of a message by itself. This encoding needs one allocation
// for a message, and two for its entries. It leaves rare messages to proto.

//go:build !raft36 && !raft35

package main

import (
	"encoding/binary"

	pb "go.etcd.io/raft/v3/raftpb"
)

// The first byte of a message says whether this file or package proto has encoded it.
const (
	byProto = iota
	byNumbers
)

// knowsAllFields is false if this version's Message or Entry has fields that encode would lose. All
// messages then go through package proto.
var knowsAllFields = new(pb.Message).ProtoReflect().Descriptor().Fields().Len() == 14 &&
	new(pb.Entry).ProtoReflect().Descriptor().Fields().Len() == 4

// encode appends the message to data.
func encode(data []byte, m *pb.Message) []byte {
	isRare := m.Reject != nil || m.RejectHint != nil || m.Snapshot != nil ||
		m.Vote != nil || m.Responses != nil
	if isRare || !knowsAllFields {
		return append(append(data, byProto), marshal(m)...)
	}
	data = append(data, byNumbers)
	data = appendNumber(data, m.Type)
	for _, field := range [...]*uint64{m.To, m.From, m.Term, m.LogTerm, m.Index, m.Commit} {
		data = appendNumber(data, field)
	}
	data = appendBytes(data, m.Context)
	data = binary.AppendUvarint(data, uint64(len(m.Entries)))
	for _, e := range m.Entries {
		data = appendNumber(data, e.Type)
		data = appendNumber(data, e.Term)
		data = appendNumber(data, e.Index)
		data = appendBytes(data, e.Data)
	}
	return data
}

// decode returns a message that shares memory with data.
func decode(data []byte) *pb.Message {
	if data[0] == byProto {
		m := &pb.Message{}
		unmarshal(data[1:], m)
		return m
	}
	in := &decoder{data: data[1:]}
	m := &struct {
		pb.Message
		kind                                   pb.MessageType
		to, from, term, logTerm, index, commit uint64
	}{}
	m.Type = readNumber(in, &m.kind)
	m.To = readNumber(in, &m.to)
	m.From = readNumber(in, &m.from)
	m.Term = readNumber(in, &m.term)
	m.LogTerm = readNumber(in, &m.logTerm)
	m.Index = readNumber(in, &m.index)
	m.Commit = readNumber(in, &m.commit)
	m.Context = in.bytes()
	m.Entries = in.entries()
	return &m.Message
}

type number interface{ ~int32 | ~uint64 }

// appendNumber writes 0 for a field that isn't set, and otherwise one more than its value.
func appendNumber[T number](data []byte, field *T) []byte {
	if field == nil {
		return append(data, 0)
	}
	return binary.AppendUvarint(data, uint64(*field)+1)
}

// readNumber returns nil for a field that isn't set, and otherwise `place` with its value.
func readNumber[T number](in *decoder, place *T) *T {
	value := in.varint()
	if value == 0 {
		return nil
	}
	*place = T(value - 1)
	return place
}

func appendBytes(data, field []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(field))), field...)
}

type decoder struct {
	data []byte
	next int
}

func (in *decoder) varint() uint64 {
	value, size := binary.Uvarint(in.data[in.next:])
	in.next += size
	return value
}

func (in *decoder) bytes() []byte {
	size := int(in.varint())
	if size == 0 {
		return nil
	}
	in.next += size
	return in.data[in.next-size : in.next : in.next]
}

// entries decodes a list of entries. The fields of an entry are pointers, so it allocates all
// entries and their fields in one block, for speed.
func (in *decoder) entries() []*pb.Entry {
	count := in.varint()
	if count == 0 {
		return nil
	}
	entries := make([]*pb.Entry, count)
	places := make([]struct {
		pb.Entry
		kind        pb.EntryType
		term, index uint64
	}, count)
	for i := range places {
		e := &places[i]
		e.Type = readNumber(in, &e.kind)
		e.Term = readNumber(in, &e.term)
		e.Index = readNumber(in, &e.index)
		e.Data = in.bytes()
		entries[i] = &e.Entry
	}
	return entries
}
