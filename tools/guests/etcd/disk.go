// Saves the library's state, entries, and snapshots.

package main

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// The commit index is saved, too, because the library finds its members by applying entries.
const commitKey = "commit"

// disk is the library's Storage: a copy in memory of the writes that have ended.
type disk struct {
	*raft.MemoryStorage
	harness        *ww.Harness
	initialMembers confState // those of the snapshot, or the first ones, which need no entry
	initialIndex   uint64    // of the snapshot from which the server has started
	membersIndex   uint64    // of the latest change that is applied
	keep           uint64
	keepsOnDisk    bool
	blocks         bool
	publishesEarly bool // the copy also has the writes that have only begun
	sendsLatest    bool // the transport replaces each snapshot by the applied state

	// As of the latest write that has begun.
	term, vote, commit, snapshotIndex uint64

	writes            []write // that have begun, but not ended
	lastSave, durable uint64  // IDs of saves
}

// write is what the library wants saved, and what has to wait for that.
type write struct {
	state    hardState
	entries  []entry
	snapshot *pb.Snapshot
	mustSync bool

	awaited   uint64 // the ID of a save, or 0
	messages  []message
	committed []entry
}

func (w *write) hasSnapshot() bool {
	return w.snapshot != nil && !raft.IsEmptySnap(field(w.snapshot))
}

// begin returns true if the write has already ended. Otherwise, it joins the queue.
func (d *disk) begin(w *write) (isDone bool) {
	hasState := !raft.IsEmptyHardState(w.state)
	if hasState {
		d.term, d.vote, d.commit = get(w.state.Term), get(w.state.Vote), get(w.state.Commit)
	}
	var save ww.Save
	if w.hasSnapshot() {
		save = saveOf(w.snapshot)
		w.mustSync = true // Ready.MustSync speaks only of the state and the entries
	}
	save.Entries = make([]ww.Entry, 0, 4)
	for _, e := range w.entries {
		save.FirstIndex = get(w.entries[0].Index)
		save.Entries = append(save.Entries, savedEntry(e))
	}
	if hasState || len(w.entries) > 0 || w.hasSnapshot() {
		if !w.mustSync || !d.blocks {
			save.ID = d.nextID()
		}
		d.save(save)
	}
	if d.publishesEarly {
		d.publish(w)
	}

	// A write without data waits, too: its messages may rely on earlier ones.
	if w.mustSync && !d.blocks {
		w.awaited = d.lastSave
	}
	if len(d.writes) == 0 && w.awaited <= d.durable {
		return true
	}
	d.writes = append(d.writes, *w)
	return false
}

func (d *disk) hasDurableWrite() bool {
	return len(d.writes) > 0 && d.writes[0].awaited <= d.durable
}

// publish lets the library read a write.
func (d *disk) publish(w *write) {
	if w.hasSnapshot() {
		d.applySnapshot(w.snapshot)
	}
	check(d.Append(w.entries))
}

// hasTermOf returns true if the state of a Ready brings no new term.
func (d *disk) hasTermOf(state hardState) bool {
	return raft.IsEmptyHardState(state) || get(state.Term) == d.term
}

// compact saves a snapshot of the server's own state, unless there is a later one.
func (d *disk) compact(index uint64, state []byte, members confState) {
	if index <= d.snapshotIndex {
		return
	}
	save := d.createSnapshot(index, members, state)
	save.KeepsLog = d.keepsOnDisk
	if index > d.keep {
		if index-d.keep >= must(d.FirstIndex()) {
			check(d.Compact(index - d.keep))
		}
		if d.keepsOnDisk {
			save.CompactIndex = index - d.keep
		}
	}
	if !d.blocks {
		save.ID = d.nextID()
	}
	d.save(save)
}

// Snapshot returns the snapshot for a follower. A new member would refuse one that doesn't name it,
// so after a change of members, the library has to wait for the next one, unless the transport
// replaces it anyway.
func (d *disk) Snapshot() (none snapshot, err error) {
	if d.snapshotIndex < d.membersIndex && !d.sendsLatest {
		d.harness.TakeSnapshot(d.membersIndex)
		return none, raft.ErrSnapshotTemporarilyUnavailable
	}
	return d.storedSnapshot()
}

func (d *disk) nextID() uint64 {
	d.lastSave++
	return d.lastSave
}

// save adds the state, which is part of every save.
func (d *disk) save(save ww.Save) {
	var commit [8]byte
	binary.LittleEndian.PutUint64(commit[:], d.commit)
	save.Term, save.VotedFor = d.term, d.vote
	save.Keys = []ww.Key{{Name: commitKey, Value: commit[:]}}
	d.harness.Save(save)
	d.snapshotIndex = max(d.snapshotIndex, save.Snapshot.Index)
}

func savedEntry(e entry) ww.Entry {
	return ww.Entry{Term: get(e.Term), Kind: kindOf(e), Tag: uint32(get(e.Type)), Data: e.Data}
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
