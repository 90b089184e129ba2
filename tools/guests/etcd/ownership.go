// Overwrites the memory that belongs to the caller of a MemoryStorage. If the storage still uses
// that memory, its log or its snapshot goes wrong.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// Entries relies on the promise that its caller "owns the returned slice, and may append to it".
func (d *disk) Entries(low, high, maxSize uint64) ([]entry, error) {
	entries, err := d.MemoryStorage.Entries(low, high, maxSize)
	if len(entries) < cap(entries) { // or appending would only make a copy
		_ = append(entries, field(&pb.Entry{}))
	}
	return entries, err
}

// createSnapshot returns the new snapshot for the disk.
func (d *disk) createSnapshot(index uint64, members confState, state []byte) ww.Snapshot {
	lent := &pb.ConfState{}
	unmarshal(marshal(pointerTo(members)), lent)
	created, err := d.CreateSnapshot(index, lent, state)
	check(err)
	defer lent.Reset()
	defer created.Metadata.Reset()
	return savedSnapshot(pointerTo(created))
}

func (d *disk) applySnapshot(received *pb.Snapshot) {
	lent := &pb.Snapshot{}
	unmarshal(marshal(received), lent)
	check(d.ApplySnapshot(field(lent)))
	lent.Metadata.Reset()
}

// storedSnapshot asks twice, as for two followers, whose transport reuses the first message.
func (d *disk) storedSnapshot() (snapshot, error) {
	first, err := d.MemoryStorage.Snapshot()
	check(err)
	first.Metadata.Reset()
	return d.MemoryStorage.Snapshot()
}
