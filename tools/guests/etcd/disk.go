// Saves the library's state, entries, and snapshots.

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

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
	publishesEarly bool   // the copy also has the writes that have only begun
	sendsLatest    bool   // the transport replaces each snapshot by the applied state
	sendsOutdated  bool   // a follower may get a snapshot from before the latest change of members
	buffersCommit  bool   // a HardState that needs no sync stays in memory
	order          []part // of the saves of one write

	// As of the latest write that has begun.
	persistent
	snapshotIndex uint64

	saved persistent // as of the latest save, which is behind while a write is split or buffered

	writes            []write // that have begun, but not ended
	lastSave, durable uint64  // IDs of saves
}

// persistent holds the fields of a HardState.
type persistent struct{ term, vote, commit uint64 }

// write is what the library wants saved, and what has to wait for that.
type write struct {
	state    hardState
	entries  []entry
	snapshot *pb.Snapshot
	mustSync bool

	awaited    uint64 // the ID of a save, or 0
	messages   []message
	committed  []entry
	isApplying bool // the state machine already has the committed entries
}

// commitsOnlySavedEntries returns true if the write has both new and committed entries, and
// earlier writes have saved all of the latter.
func (w *write) commitsOnlySavedEntries() bool {
	return len(w.committed) > 0 && len(w.entries) > 0 && !w.hasSnapshot() &&
		get(w.committed[len(w.committed)-1].Index) < get(w.entries[0].Index)
}

func (w *write) hasSnapshot() bool {
	return w.snapshot != nil && !raft.IsEmptySnap(field(w.snapshot))
}

// begin returns true if the write has already ended. Otherwise, it joins the queue.
func (d *disk) begin(w *write) (isDone bool) {
	if !raft.IsEmptyHardState(w.state) {
		d.persistent = persistent{get(w.state.Term), get(w.state.Vote), get(w.state.Commit)}
	}
	if w.hasSnapshot() {
		w.mustSync = true // Ready.MustSync speaks only of the state and the entries
	}
	d.saveInParts(w)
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

// compact saves a snapshot of the server's own state, unless there is a later one. Compact forbids
// removing entries beyond `applied`, the index that the library has heard of.
func (d *disk) compact(index, applied uint64, state []byte, members confState) {
	if index <= d.snapshotIndex {
		return
	}
	save := d.createSnapshot(index, members, state)
	save.KeepsLog = d.keepsOnDisk
	if index > d.keep {
		if last := min(index-d.keep, applied); last >= must(d.FirstIndex()) {
			check(d.Compact(last))
		}
		if d.keepsOnDisk {
			save.CompactIndex = index - d.keep
		}
	}
	d.saved = d.persistent // the library can't start with a commit index behind its snapshot
	d.save(save, true)
}

// Snapshot returns the snapshot for a follower. A new member would refuse one that doesn't name it,
// so a change of members calls for the next one, unless the transport replaces it anyway.
func (d *disk) Snapshot() (none snapshot, err error) {
	if d.snapshotIndex < d.membersIndex && !d.sendsLatest {
		d.harness.TakeSnapshot(d.membersIndex)
		if !d.sendsOutdated || d.snapshotIndex == 0 {
			return none, raft.ErrSnapshotTemporarilyUnavailable
		}
	}
	if d.harness.SnapshotFails() {
		return none, raft.ErrSnapshotTemporarilyUnavailable
	}
	return d.storedSnapshot()
}
