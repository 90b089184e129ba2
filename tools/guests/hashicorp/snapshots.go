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

// retained is the number of snapshots that a store keeps.
const retained = 3

// snapshotStore orders its snapshots as the library's store for files does: the newest is first.
// Whitewater's disk holds only that one.
type snapshotStore struct {
	node   *sim.Node
	faults *storeErrors
	all    []*snapshot
	saved  uint64 // the index of the snapshot that was last written to disk

	// The library may wrap a sink before it calls Persist, so the state machine finds it by its ID.
	created map[string]*snapshot
}

type snapshot struct {
	raft.SnapshotMeta
	data     []byte
	store    *snapshotStore
	hasEnded bool // the state machine closes or cancels a sink, and the library then does so again
}

func newSnapshotStore(n *sim.Node, faults *storeErrors) *snapshotStore {
	s := &snapshotStore{node: n, faults: faults, saved: n.Snapshot.Index}
	s.created = map[string]*snapshot{}
	if n.Snapshot.Index != 0 {
		restored := &snapshot{data: sim.Encode(savedState{n.Snapshot.Index, n.Snapshot.State})}
		must(decode(n.Snapshot.Metadata, &restored.SnapshotMeta))
		s.all = append(s.all, restored)
	}
	return s
}

func (s *snapshotStore) Create(version raft.SnapshotVersion, index, term uint64,
	members raft.Configuration, membersIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	if err := s.faults.oneIn(oddsForOthers); err != nil {
		return nil, err
	}
	id := fmt.Sprint(term, "-", index)
	s.created[id] = &snapshot{store: s, SnapshotMeta: raft.SnapshotMeta{Version: version, ID: id,
		Index: index, Term: term, Configuration: members, ConfigurationIndex: membersIndex}}
	return s.created[id], nil
}

func (s *snapshotStore) List() (list []*raft.SnapshotMeta, _ error) {
	if err := s.faults.oneIn(oddsForOthers); err != nil {
		return nil, err
	}
	for _, snapshot := range s.all {
		list = append(list, &snapshot.SnapshotMeta)
	}
	return list, nil
}

func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if err := s.faults.oneIn(oddsForOthers); err != nil {
		return nil, nil, err
	}
	for _, snapshot := range s.all {
		if snapshot.ID() == id {
			return &snapshot.SnapshotMeta, io.NopCloser(bytes.NewReader(snapshot.data)), nil
		}
	}
	return nil, nil, fmt.Errorf("there is no snapshot %s", id)
}

func (k *snapshot) ID() string { return k.SnapshotMeta.ID }

func (k *snapshot) Cancel() error {
	k.hasEnded = true
	return nil
}

func (k *snapshot) Write(data []byte) (int, error) {
	if err := k.store.faults.oneIn(oddsForOthers); err != nil {
		return 0, err
	}
	k.data = append(k.data, data...)
	return len(data), nil
}

// ReadFrom writes all of source into the snapshot. Without it, io.Copy would allocate 32 KiB.
func (k *snapshot) ReadFrom(source io.Reader) (int64, error) {
	data, err := io.ReadAll(source)
	if err != nil {
		return 0, err
	}
	size, err := k.Write(data)
	return int64(size), err
}

// Close saves the snapshot. It leaves the log as it is, because the library compacts that in a
// separate write.
func (k *snapshot) Close() error {
	if k.hasEnded {
		return nil
	}
	k.hasEnded = true
	if err := k.store.faults.oneIn(oddsForOthers); err != nil {
		return err
	}
	s, save := k.store, ww.Save{KeepsLog: true}
	k.Size = int64(len(k.data))
	// If the snapshot and the log both end at 9, RecoverCluster saves 9 again, with new members.
	if k.Index > s.saved || s.node.ForcesCluster {
		s.saved, save.Snapshot, save.SnapshotMembers = k.Index, k.describe(), k.members()
	}
	s.node.Save(save)
	s.add(k)
	return nil
}

func (k *snapshot) describe() ww.Snapshot {
	var written savedState
	sim.DecodeFromLibrary(k.data, &written)
	return ww.Snapshot{Index: k.Index, Term: k.Term,
		State: written.State, Metadata: encode(k.SnapshotMeta)}
}

func (k *snapshot) members() (list []ww.Member) {
	for _, server := range k.Configuration.Servers {
		list = append(list, memberOf(server))
	}
	return list
}

func (s *snapshotStore) add(k *snapshot) {
	s.all, s.saved = append(s.all, k), max(s.saved, k.Index)
	slices.SortStableFunc(s.all, func(a, b *snapshot) int { return int(b.Index) - int(a.Index) })
	s.all = s.all[:min(len(s.all), retained)]
}
