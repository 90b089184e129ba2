// Opens the real stores, and tells Whitewater what they hold.

package main

import (
	"errors"
	"io"
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

// openFiles returns the stores for the library. It halts at an error, as an application would.
func (s *server) openFiles() (raft.LogStore, raft.StableStore, raft.SnapshotStore) {
	var err error
	if s.files, err = openStore(s.Node); err != nil {
		s.Halt(err)
	}
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(sim.Folder, retained, newLogger(s.Node))
	if err == nil && len(s.Entries) > 0 {
		err = s.bootstrapFiles()
	}
	if err != nil {
		s.Halt(err)
	}
	s.Recover(func() (recovered ww.Save, err error) {
		err = errors.Join(s.readKeys(&recovered), s.readLog(&recovered),
			s.readSnapshot(snapshots, &recovered))
		return recovered, err
	})
	return checkedLog{s.files, s.log}, &checkedStable{StableStore: s.files, memory: s.stable},
		checkedSnapshots{snapshots, s.snapshots}
}

// bootstrapFiles writes the first term and entry, as BootstrapCluster does. If a crash interrupts
// the first attempt, BootstrapCluster would refuse a second one, although the entry may not be
// durable. So this function deletes the entry and writes it again.
func (s *server) bootstrapFiles() error {
	last, err := s.files.LastIndex()
	if err == nil && last != 0 {
		err = s.files.DeleteRange(1, last)
	}
	if err != nil {
		return err
	}
	if err := s.files.SetUint64([]byte(termKey), s.Term); err != nil {
		return err
	}
	return s.files.StoreLog(s.log.entries[1])
}

// readKeys reads the term and the vote from the real store into `recovered`. The library saves the
// term of a vote under its own key, so the vote counts only if that is the current term.
func (s *server) readKeys(recovered *ww.Save) error {
	term, termErr := s.files.GetUint64([]byte(termKey))
	voteTerm, voteErr := s.files.GetUint64([]byte(voteTermKey))
	candidate, candidateErr := s.files.Get([]byte(candidateKey))
	for _, err := range []error{termErr, voteErr, candidateErr} {
		if err != nil && err.Error() != "not found" { // the library compares the text, too
			return err
		}
	}
	if voteTerm != 0 {
		recovered.Keys = append(recovered.Keys, numberKey(voteTermKey, voteTerm))
	}
	if len(candidate) > 0 {
		recovered.Keys = append(recovered.Keys, ww.Key{Name: candidateKey, Value: candidate})
	}
	recovered.Term = term
	if voteTerm == term {
		recovered.VotedFor = idOf(candidate)
	}
	s.stable.term, s.stable.votedFor = recovered.Term, recovered.VotedFor
	return nil
}

// readLog reads the log backward into `recovered`. It stops at a gap, which an installed snapshot
// may have left.
func (s *server) readLog(recovered *ww.Save) error {
	first, firstErr := s.files.FirstIndex()
	last, lastErr := s.files.LastIndex()
	if err := errors.Join(firstErr, lastErr); err != nil {
		return err
	}
	for index := last; index >= max(first, 1); index-- {
		var entry raft.Log
		if err := s.files.GetLog(index, &entry); errors.Is(err, raft.ErrLogNotFound) {
			break
		} else if err != nil {
			return err
		}
		recovered.FirstIndex, recovered.Entries = index, append(recovered.Entries, entryOf(&entry))
		s.log.put(entry)
	}
	slices.Reverse(recovered.Entries)
	return nil
}

// readSnapshot reads the newest snapshot of the real store into `recovered`, if there is one.
func (s *server) readSnapshot(snapshots raft.SnapshotStore, recovered *ww.Save) error {
	list, err := snapshots.List()
	if err != nil || len(list) == 0 {
		return err
	}
	meta, source, err := snapshots.Open(list[0].ID)
	if err != nil {
		return err
	}
	defer source.Close()
	newest := &snapshot{SnapshotMeta: raft.SnapshotMeta{Index: meta.Index, Term: meta.Term,
		Configuration: meta.Configuration, ConfigurationIndex: meta.ConfigurationIndex}}
	if newest.data, err = io.ReadAll(source); err != nil {
		return err
	}
	recovered.Snapshot, recovered.KeepsLog = newest.describe(), true
	s.snapshots.add(newest)
	return nil
}
