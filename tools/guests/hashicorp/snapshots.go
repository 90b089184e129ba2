// The store for snapshots.

package main

import (
	"bytes"
	"fmt"
	"io"
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

// snapshotStore orders its snapshots as the library's store for files does: the newest is first.
// Whitewater's disk holds only that one.
type snapshotStore struct {
	node  *sim.Node
	all   []*snapshot
	saved uint64 // the index of the one that went to the disk last
}

type snapshot struct {
	bytes.Buffer
	raft.SnapshotMeta
	store *snapshotStore
}

func newSnapshotStore(n *sim.Node) *snapshotStore {
	s := &snapshotStore{node: n, saved: n.Snapshot.Index}
	if n.Snapshot.Index != 0 {
		found := &snapshot{}
		sim.Decode(n.Snapshot.Metadata, &found.SnapshotMeta)
		found.Write(sim.Encode(image{n.Snapshot.Index, n.Snapshot.State}))
		s.all = append(s.all, found)
	}
	return s
}

func (s *snapshotStore) Create(version raft.SnapshotVersion, index, term uint64,
	members raft.Configuration, membersIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	return &snapshot{store: s, SnapshotMeta: raft.SnapshotMeta{Version: version,
		ID: fmt.Sprint(term, "-", index), Index: index, Term: term,
		Configuration: members, ConfigurationIndex: membersIndex}}, nil
}

func (s *snapshotStore) List() (list []*raft.SnapshotMeta, _ error) {
	for _, each := range s.all {
		list = append(list, &each.SnapshotMeta)
	}
	return list, nil
}

func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	for _, each := range s.all {
		if each.ID() == id {
			return &each.SnapshotMeta, io.NopCloser(bytes.NewReader(each.Bytes())), nil
		}
	}
	return nil, nil, fmt.Errorf("there is no snapshot %s", id)
}

func (k *snapshot) ID() string    { return k.SnapshotMeta.ID }
func (k *snapshot) Cancel() error { return nil }

// Close leaves the log as it is, because the library compacts that in a write of its own.
func (k *snapshot) Close() error {
	const retained = 3
	s, save := k.store, ww.Save{KeepsLog: true}
	if k.Size = int64(k.Len()); k.Index > s.saved {
		var written image
		sim.Decode(k.Bytes(), &written)
		s.saved, save.Snapshot = k.Index, ww.Snapshot{Index: k.Index, Term: k.Term,
			State: written.State, Metadata: sim.Encode(k.SnapshotMeta)}
	}
	s.node.Save(save)
	s.all = append(s.all, k)
	slices.SortStableFunc(s.all, func(a, b *snapshot) int { return int(b.Index) - int(a.Index) })
	s.all = s.all[:min(len(s.all), retained)]
	return nil
}
