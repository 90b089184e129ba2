// Saves entries and snapshots, and reads them back after a crash.
package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

const command, noop, configuration = uint64(0), uint64(1), uint64(2) // the kinds of entries

// recover reads the fields of a boot frame from the term to the snapshot. The package needs its
// commit index to know its members. Each change but the last must have been committed.
func (s *server) recover(f *frame) {
	state := raftpb.HardState{Term: f.number(), Vote: f.number()}
	first := f.number()
	state.Commit = first - 1
	changed := state.Commit
	entries := make([]raftpb.Entry, f.number())
	for i := range entries {
		entries[i] = raftpb.Entry{Index: first + uint64(i), Term: f.number()}
		if f.number() == configuration {
			entries[i].Type = raftpb.EntryConfChangeV2
			state.Commit, changed = changed, entries[i].Index
		}
		f.number() // the tag
		entries[i].Data = f.bytes()
	}
	f.number() // the index and the term are in the metadata, too
	f.number()
	snapshot := raftpb.Snapshot{Data: f.bytes()}
	snapshot.Metadata.Unmarshal(f.bytes())
	if !raft.IsEmptySnap(snapshot) {
		s.storage.ApplySnapshot(snapshot)
		s.storage.members = snapshot.Metadata.ConfState
	}
	s.members = s.storage.members
	s.storage.Append(entries)
	s.storage.SetHardState(state)
}

func (s *server) save(ready raft.Ready) {
	if snapshot := ready.Snapshot; !raft.IsEmptySnap(snapshot) {
		s.storage.ApplySnapshot(snapshot)
		s.members = snapshot.Metadata.ConfState
		writeFrame('L', snapshot.Metadata.Index, snapshot.Data)
	}
	s.storage.Append(ready.Entries)
	s.write(ready.Entries, ready.Snapshot)
}

// compact skips a state that is older than the members or the last snapshot.
func (s *server) compact(index uint64, state []byte) {
	if index < s.changed {
		return
	}
	if snapshot, err := s.storage.CreateSnapshot(index, &s.members, state); err == nil {
		s.write(nil, snapshot)
		if index > s.keep {
			s.storage.Compact(index - s.keep)
		}
	}
}

// write blocks until everything is on disk.
func (s *server) write(entries []raftpb.Entry, snapshot raftpb.Snapshot) {
	state, first := s.BasicStatus().HardState, uint64(0)
	if len(entries) > 0 {
		first = entries[0].Index
	}
	fields := []interface{}{state.Vote, state.Term, uint64(0), first, uint64(len(entries))}
	for _, entry := range entries {
		kind := command
		if entry.Type == raftpb.EntryConfChangeV2 {
			kind = configuration
		} else if len(entry.Data) == 0 {
			kind = noop
		}
		fields = append(fields, entry.Term, kind, uint64(0), entry.Data)
	}
	metadata, _ := snapshot.Metadata.Marshal()
	writeFrame('S', append(fields, snapshot.Metadata.Index, snapshot.Metadata.Term, snapshot.Data,
		metadata)...)
}
