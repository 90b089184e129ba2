// Turns a write of the library into Whitewater's saves, between which a crash can fall.

package main

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// The commit index is saved, too, because the library finds its members by applying entries.
const commitKey = "commit"

// part is a set of the things that a write may hold.
type part int

const (
	entriesPart part = 1 << iota
	statePart
	snapshotPart
)

// orders lists the saves of a write for each value of the option `saves`.
var orders = map[string][]part{
	"entries-first": {snapshotPart, entriesPart, statePart},
	"atomic":        {snapshotPart | entriesPart | statePart},
	"snapshot-last": {entriesPart, statePart, snapshotPart},
}

// saveInParts makes one save for each step of the order in which the write has something to save.
func (d *disk) saveInParts(w *write) {
	// A log can't have a gap, so the entries that follow a snapshot are never saved before it.
	awaitsSnapshot := w.hasSnapshot()
	entries := w.entries
	hasState := !raft.IsEmptyHardState(w.state) && (w.mustSync || !d.buffersCommit ||
		d.term != d.saved.term || d.vote != d.saved.vote)
	var due part
	for _, parts := range d.order {
		due |= parts
		var save ww.Save
		if awaitsSnapshot && due&snapshotPart != 0 {
			save, awaitsSnapshot = saveOf(w.snapshot), false
		}
		if !awaitsSnapshot && due&entriesPart != 0 && len(entries) > 0 {
			save.FirstIndex, save.Entries = get(entries[0].Index), savedEntries(entries)
			entries = nil
		}
		// One Ready may have a snapshot of term 14, its acknowledgement, and the term 15. If that
		// term came first, the disk would show a server that acknowledges for a term it has left.
		savesState := hasState && due&statePart != 0 && (!awaitsSnapshot || d.term == d.saved.term)
		if savesState {
			d.saved, hasState = d.persistent, false
		}
		if savesState || save.FirstIndex != 0 || save.Snapshot.Index != 0 {
			d.save(save, w.mustSync)
		}
	}
}

// save adds d.saved, which is part of every save.
func (d *disk) save(save ww.Save, mustSync bool) {
	if !mustSync || !d.blocks {
		d.lastSave++
		save.ID = d.lastSave
	}
	var commit [8]byte
	binary.LittleEndian.PutUint64(commit[:], d.saved.commit)
	save.Term, save.VotedFor = d.saved.term, d.saved.vote
	save.Keys = []ww.Key{{Name: commitKey, Value: commit[:]}}
	d.harness.Save(save)
	d.snapshotIndex = max(d.snapshotIndex, save.Snapshot.Index)
}

func savedEntries(entries []entry) []ww.Entry {
	saved := make([]ww.Entry, len(entries))
	for i, e := range entries {
		tag := uint32(get(e.Type))
		saved[i] = ww.Entry{Term: get(e.Term), Kind: kindOf(e), Tag: tag, Data: e.Data}
	}
	return saved
}

// saveOf returns a save that has only the snapshot.
func saveOf(snapshot *pb.Snapshot) ww.Save {
	saved := ww.Snapshot{
		Index:    get(snapshot.Metadata.Index),
		Term:     get(snapshot.Metadata.Term),
		State:    snapshot.Data,
		Metadata: marshal(pointerTo(snapshot.Metadata.ConfState)),
	}
	return ww.Save{Snapshot: saved, SnapshotMembers: listed(snapshot.Metadata.ConfState)}
}

func kindOf(e entry) ww.EntryKind {
	switch {
	case isChange(e):
		return ww.Configuration
	case len(e.Data) == 0:
		return ww.Noop
	default:
		return ww.Command
	}
}
