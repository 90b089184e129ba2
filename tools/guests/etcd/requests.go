// Passes the clients' commands and reads to the library.

package main

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// proposals are entries that wait for the end of a save, or for the next tick.
type proposals struct {
	entries []entry
	ids     []uint64 // Whitewater's IDs for the entries that are client commands
}

func (s *server) propose(id uint64, command []byte) {
	if s.batchesProposals && len(s.disk.writes) > 0 {
		s.proposals.entries = append(s.proposals.entries, field(&pb.Entry{Data: command}))
		s.proposals.ids = append(s.proposals.ids, id)
	} else if s.node.Propose(command) != nil {
		s.checkDroppedProposal()
		s.Refuse(id, s.soft.Lead)
	}
}

func (s *server) proposeBatch() {
	if len(s.proposals.entries) == 0 {
		return
	}
	m := &pb.Message{Type: set(pb.MsgProp), From: set(s.id), Entries: s.proposals.entries}
	if s.node.Step(field(m)) != nil {
		s.checkDroppedProposal()
		for _, id := range s.proposals.ids {
			s.Refuse(id, s.soft.Lead)
		}
	}
	s.proposals = proposals{}
}

// read starts a ReadIndex. The library demands a context that is unique in the cluster, so that
// holds the read's ID, the incarnation, and the server's ID.
func (s *server) read(id uint64) {
	context := make([]byte, 24)
	binary.LittleEndian.PutUint64(context, id)
	binary.LittleEndian.PutUint64(context[8:], s.incarnation)
	binary.LittleEndian.PutUint64(context[16:], s.id)
	hadReady := s.node.HasReady()
	s.node.ReadIndex(context)
	// Without a leader, the library silently drops the read. The latest Ready can't tell: while
	// that is being saved, a timeout or ForgetLeader may have taken the leader away. If the library
	// has reacted all the same, the checks must see its answer.
	if *s.inner.lead == raft.None && s.node.HasReady() == hadReady {
		s.Refuse(id, 0)
	} else if s.retriesReads {
		s.retries = append(s.retries, retry{context, s.now + s.heartbeat})
	}
}

// retry is the second attempt of a read. The client makes further ones, with new contexts.
type retry struct {
	context []byte
	due     time.Duration
}

func (s *server) retryReads() {
	for len(s.retries) > 0 && s.retries[0].due <= s.now {
		s.node.ReadIndex(takeFirst(&s.retries).context)
	}
}

// serveReads passes the index of each confirmed read to Whitewater. It skips reads that this server
// began before its last crash.
func (s *server) serveReads(reads []raft.ReadState) {
	for _, read := range reads {
		asker := binary.LittleEndian.Uint64(read.RequestCtx[16:])
		s.require(asker == s.id, "a ReadState answers the request of another server")
		s.retries = slices.DeleteFunc(s.retries, func(pending retry) bool {
			return bytes.Equal(pending.context, read.RequestCtx)
		})
		id := binary.LittleEndian.Uint64(read.RequestCtx)
		incarnation := binary.LittleEndian.Uint64(read.RequestCtx[8:])
		if incarnation == s.incarnation {
			s.ServeRead(id, read.Index)
		}
	}
}
