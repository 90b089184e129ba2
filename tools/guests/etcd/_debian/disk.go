// Saves package raft's state, entries, and snapshots, and loads them after a crash.
package main

import (
	"encoding/binary"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"

	"whitewater/ww"
)

// disk implements raft.Storage with a copy in memory of the simulated disk.
type disk struct {
	*raft.MemoryStorage
	harness  *ww.Harness
	state    raftpb.HardState
	initial  raftpb.ConfState // the snapshot's members, or else the cluster's first members
	keep     uint64
	lastSave uint64
}

func (d *disk) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	return d.state, d.initial, nil
}

// load fills a disk with what has survived a crash. That includes the commit index, because package
// raft learns its members by applying entries.
func load(harness *ww.Harness, from *ww.Start) disk {
	d := disk{MemoryStorage: raft.NewMemoryStorage(), harness: harness, keep: from.Keep,
		initial: confStateOf(from.Members), state: raftpb.HardState{Term: from.Term, Vote: from.VotedFor}}
	if commit, ok := from.Keys["commit"]; ok {
		d.state.Commit = numberIn(commit)
	}
	if from.Snapshot.Index != 0 {
		snapshot := raftpb.Snapshot{Data: from.Snapshot.State}
		check(snapshot.Metadata.Unmarshal(from.Snapshot.Metadata))
		check(d.ApplySnapshot(snapshot))
		d.initial = snapshot.Metadata.ConfState
	}
	entries := make([]raftpb.Entry, len(from.Entries))
	for i, entry := range from.Entries {
		entries[i] = raftpb.Entry{Index: from.FirstIndex + uint64(i), Term: entry.Term, Data: entry.Data}
		if entry.Kind == ww.Configuration {
			entries[i].Type = raftpb.EntryConfChangeV2
		}
	}
	check(d.Append(entries))
	return d
}

// save writes a Ready, and waits for the disk. If only the commit index is new, it doesn't wait,
// because a crash may safely lose that.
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

// write saves the hard state, the entries, and the snapshot. It waits for the disk if `id` is 0.
func (d *disk) write(id uint64, entries []raftpb.Entry, snapshot raftpb.Snapshot) {
	var commit [8]byte
	binary.LittleEndian.PutUint64(commit[:], d.state.Commit)
	save := ww.Save{Term: d.state.Term, VotedFor: d.state.Vote, ID: id,
		Keys: []ww.Key{{Name: "commit", Value: commit[:]}}, Entries: make([]ww.Entry, 0, 4)}
	if about := &snapshot.Metadata; about.Index != 0 {
		metadata, err := about.Marshal()
		check(err)
		save.Snapshot = ww.Snapshot{Index: about.Index, Term: about.Term, State: snapshot.Data,
			Metadata: metadata}
		save.SnapshotMembers = listed(about.ConfState)
	}
	for _, entry := range entries {
		save.FirstIndex = entries[0].Index
		save.Entries = append(save.Entries, ww.Entry{Term: entry.Term, Kind: kindOf(entry), Data: entry.Data})
	}
	d.harness.Save(save)
}

func kindOf(entry raftpb.Entry) ww.EntryKind {
	if entry.Type == raftpb.EntryConfChangeV2 {
		return ww.Configuration
	} else if len(entry.Data) == 0 {
		return ww.Noop
	}
	return ww.Command
}

func bytesOf(number uint64) []byte { return binary.LittleEndian.AppendUint64(nil, number) }
func numberIn(data []byte) uint64  { return binary.LittleEndian.Uint64(data) }
