// Checks that the library shares no memory with its caller. After each call of MemoryStorage, the
// adapter overwrites the arguments or results that it owns. If the storage still uses them, its log
// or its snapshot is corrupted, which other checks notice.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// Entries returns the stored entries, and appends a dummy to the slice. The library promises that
// the caller "owns the returned slice, and may append to it", so that must not change the log.
func (d *disk) Entries(low, high, maxSize uint64) ([]entry, error) {
	entries, err := d.MemoryStorage.Entries(low, high, maxSize)
	if mayAppendToEntries && len(entries) < cap(entries) { // or appending would only make a copy
		_ = append(entries, field(&pb.Entry{}))
	}
	return entries, err
}

// createSnapshot creates a snapshot in the MemoryStorage, and returns it in the form for Save. It
// then clears the members that it passed in, and the metadata that it got back.
func (d *disk) createSnapshot(index uint64, members confState, state []byte) ww.Save {
	lent := &pb.ConfState{}
	unmarshal(marshal(pointerTo(members)), lent)
	created := must(d.CreateSnapshot(index, lent, state))
	defer lent.Reset()
	defer created.Metadata.Reset()
	return saveOf(pointerTo(created))
}

func (d *disk) applySnapshot(received *pb.Snapshot) {
	lent := &pb.Snapshot{}
	unmarshal(marshal(received), lent)
	check(d.ApplySnapshot(field(lent)))
	lent.Metadata.Reset()
}

// storedSnapshot fetches the snapshot, clears its metadata, and fetches it again. That happens if
// two followers need it, and the transport reuses the memory of the first message.
func (d *disk) storedSnapshot() (snapshot, error) {
	first := must(d.MemoryStorage.Snapshot())
	first.Metadata.Reset()
	return d.MemoryStorage.Snapshot()
}

// lentEntries are the entries of a message, with the index and term that the last one had when it
// was sent.
type lentEntries struct {
	entries     []entry
	index, term uint64
}

// checkLentEntries checks that the library hasn't overwritten the entries of a sent message, as it
// might when a new leader replaces its log. The adapter encodes a message at once, but a real
// transport queues it, and would send the wrong entries.
func (s *server) checkLentEntries() {
	for _, member := range s.status.Members {
		if lent := &s.peers[member.ID].lent; len(lent.entries) > 0 {
			last := lent.entries[len(lent.entries)-1]
			s.require(get(last.Index) == lent.index && get(last.Term) == lent.term,
				"the entries of a sent message have changed")
		}
	}
}
