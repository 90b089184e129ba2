// Fills the library's Storage with what has survived a crash.

package main

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// load builds the library's storage from what has survived on the simulated disk.
func load(harness *ww.Harness, from *ww.Start) *disk {
	d := &disk{
		MemoryStorage:  raft.NewMemoryStorage(),
		harness:        harness,
		keep:           from.Keep,
		keepsOnDisk:    from.Options["keep-in"] == "disk",
		blocks:         from.Options["storage"] == "blocking",
		publishesEarly: from.Options["readable"] == "before-sync",
		sendsLatest:    from.Options["sent-snapshot"] == "latest",
		sendsOutdated:  from.Options["snapshot-after-change"] == "after-sending",
		buffersCommit:  from.Options["unsynced-commit"] == "buffered",
		order:          orders[from.Options["saves"]],
		initialIndex:   from.Snapshot.Index,
		persistent:     persistent{term: from.Term, vote: from.VotedFor},
		snapshotIndex:  from.Snapshot.Index,
	}
	if commit, ok := from.Keys[commitKey]; ok {
		d.commit = binary.LittleEndian.Uint64(commit)
	}
	// A crash may fall between a leader's snapshot and its HardState. An application that saves
	// them in this order has to reconcile them (etcd's issue 9673).
	d.commit = max(d.commit, from.Snapshot.Index)
	d.saved = d.persistent
	loaded := &pb.HardState{Term: set(d.term), Vote: set(d.vote), Commit: set(d.commit)}
	check(d.SetHardState(field(loaded)))
	d.initialMembers = field(loadMembers(from))
	d.loadLog(from)
	return d
}

func (d *disk) InitialState() (hardState, confState, error) {
	loaded, _, err := d.MemoryStorage.InitialState()
	return loaded, d.initialMembers, err
}

// loadMembers returns the members in the saved snapshot, or without one, the cluster's first.
func loadMembers(from *ww.Start) *pb.ConfState {
	members := &pb.ConfState{}
	if from.Snapshot.Index != 0 {
		unmarshal(from.Snapshot.Metadata, members)
		return members
	}
	for _, member := range from.Members {
		if member.Voter == 0 {
			members.Learners = append(members.Learners, member.ID)
		} else {
			members.Voters = append(members.Voters, member.ID)
		}
	}
	return members
}

// loadLog puts the saved snapshot and entries into the MemoryStorage.
func (d *disk) loadLog(from *ww.Start) {
	entries := make([]entry, len(from.Entries))
	for i, saved := range from.Entries {
		entries[i] = field(&pb.Entry{
			Index: set(from.FirstIndex + uint64(i)),
			Term:  set(saved.Term),
			Type:  set(pb.EntryType(saved.Tag)),
			Data:  saved.Data,
		})
	}
	if from.FirstIndex >= from.Snapshot.Index {
		d.beginLogAfter(from.Snapshot)
		check(d.Append(entries))
		return
	}

	// Say the disk has entries 5 to 12, and a snapshot at 9. A MemoryStorage can only begin at a
	// snapshot, so it gets an empty one at 5, the entries, and then the real one.
	d.beginLogAfter(ww.Snapshot{Index: from.FirstIndex, Term: from.Entries[0].Term})
	check(d.Append(entries))
	must(d.CreateSnapshot(from.Snapshot.Index, nil, from.Snapshot.State))
}

func (d *disk) beginLogAfter(saved ww.Snapshot) {
	if saved.Index == 0 {
		return
	}
	metadata := &pb.SnapshotMetadata{
		Index:     set(saved.Index),
		Term:      set(saved.Term),
		ConfState: d.initialMembers,
	}
	check(d.ApplySnapshot(field(&pb.Snapshot{Data: saved.State, Metadata: field(metadata)})))
}
