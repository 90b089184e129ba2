// Saves the package's state, entries, and snapshots, and loads them after a crash.
package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// disk is the package's Storage: a copy in memory of what Whitewater keeps.
type disk struct {
	*raft.MemoryStorage
	state    raftpb.HardState
	initial  raftpb.ConfState // the members of the snapshot or the first ones, which need no entry
	keep     uint64
	lastSave uint64
}

func (d *disk) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	return d.state, d.initial, nil
}

// load restores the commit index, too, because the package finds its members by applying entries.
func load(b boot) disk {
	commit := b.keys["commit"]
	d := disk{MemoryStorage: raft.NewMemoryStorage(), initial: b.members, keep: b.keep,
		state: raftpb.HardState{Term: b.term, Vote: b.votedFor, Commit: commit.number()}}
	if !raft.IsEmptySnap(b.snapshot) {
		check(d.ApplySnapshot(b.snapshot))
		d.initial = b.snapshot.Metadata.ConfState
	}
	check(d.Append(b.entries))
	return d
}

// save blocks unless only the commit index is new, which a crash may lose.
func (d *disk) save(ready raft.Ready) {
	if !raft.IsEmptyHardState(ready.HardState) {
		d.state = ready.HardState
	}
	hasSnapshot := !raft.IsEmptySnap(ready.Snapshot)
	if hasSnapshot {
		check(d.ApplySnapshot(ready.Snapshot))
	}
	check(d.Append(ready.Entries))
	if ready.MustSync || hasSnapshot {
		d.write(0, ready.Entries, ready.Snapshot)
	} else if !raft.IsEmptyHardState(ready.HardState) {
		d.lastSave++
		d.write(d.lastSave, nil, raftpb.Snapshot{})
	}
}

// compact saves a snapshot, unless there is a later one.
func (d *disk) compact(index uint64, state []byte, members raftpb.ConfState) {
	if snapshot, err := d.CreateSnapshot(index, &members, state); err == nil {
		d.write(0, nil, snapshot)
		if index > d.keep {
			d.Compact(index - d.keep) // an error only says that those entries are gone
		}
	}
}

// write blocks if `id` is 0.
func (d *disk) write(id uint64, entries []raftpb.Entry, snapshot raftpb.Snapshot) {
	var first uint64
	var saved list
	for _, entry := range entries {
		first = entries[0].Index
		saved = append(saved, fields{entry.Term, kindOf(entry), 0, entry.Data})
	}
	metadata, err := snapshot.Metadata.Marshal()
	check(err)
	writeFrame('S', d.state.Vote, d.state.Term, id, first, saved,
		snapshot.Metadata.Index, snapshot.Metadata.Term, snapshot.Data, metadata,
		list{{"commit", encode(d.state.Commit)}})
}

func kindOf(entry raftpb.Entry) int {
	if entry.Type == raftpb.EntryConfChangeV2 {
		return configurationEntry
	} else if len(entry.Data) == 0 {
		return noopEntry
	}
	return commandEntry
}
