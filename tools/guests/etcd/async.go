// AsyncStorageWrites and MaxInflightBytes, which came months before the rest of version 3.6.

//go:build !raft35 || async

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

const hasAsync, hasStrictWindow = true, true

func configureAsync(config *raft.Config, from *ww.Start, inflightBytes uint64) {
	config.MaxInflightBytes = inflightBytes
	config.AsyncStorageWrites = from.Options["storage"] == "async"
}

// dispatch passes messages to the disk, the state machine, or the network (AsyncStorageWrites).
func (s *server) dispatch(messages []message) {
	for i, m := range messages {
		switch get(m.To) {
		case raft.LocalAppendThread:
			s.save(write{
				state:    field(&pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}),
				entries:  m.Entries,
				snapshot: m.Snapshot,
				mustSync: len(m.Responses) > 0,
				messages: m.Responses,
			})
		case raft.LocalApplyThread:
			s.applySoon(batch{entries: m.Entries, responses: m.Responses})
		default:
			s.send(messages[i : i+1])
		}
	}
}
