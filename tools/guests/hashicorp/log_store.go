// The store for the log: a copy in memory of what Whitewater keeps.

package main

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

// logStore holds the durable entries. Unless it acts as a raft.MonotonicLogStore, there may be a
// gap below a snapshot that was installed.
type logStore struct {
	node        *sim.Node
	faults      *storeErrors
	snapshots   *snapshotStore
	entries     map[uint64]*raft.Log
	first, last uint64
	hidesFirst  bool // Whitewater's disk has entry 1, but the library must get it from a leader

	reads    readFaults
	staged   []ww.Key // the commit index for the next StoreLogs
	highest  uint64   // the highest index that the log has had since this start
	trailing uint64   // the lowest TrailingLogs since this start
}

func newLogStore(n *sim.Node, faults *storeErrors, snapshots *snapshotStore) *logStore {
	s := &logStore{node: n, faults: faults, snapshots: snapshots, entries: map[uint64]*raft.Log{}}
	s.trailing = n.Keep
	if s.hidesFirst = joinsEmpty(n); s.hidesFirst {
		return s
	}
	for i, entry := range n.Entries {
		s.put(logOf(n.FirstIndex+uint64(i), entry))
	}
	return s
}

// joinsEmpty returns true if the server should start without the entry that Whitewater writes to
// every disk. After term 1, a leader may have sent it that entry, unless it has sent a snapshot.
func joinsEmpty(n *sim.Node) bool {
	isFounder := slices.ContainsFunc(n.Members, func(m ww.Member) bool { return m.ID == n.ID })
	hasOnlyFirst := n.FirstIndex == 1 && len(n.Entries) == 1
	mayHaveGotIt := n.Term > 1 && n.Snapshot.Index == 0
	isChosen := n.Options["joiners"] == "empty" && !n.HasFiles()
	return isChosen && !isFounder && hasOnlyFirst && !mayHaveGotIt
}

func (s *logStore) put(entry raft.Log) {
	s.entries[entry.Index], s.last = &entry, max(s.last, entry.Index)
	s.highest = max(s.highest, entry.Index)
	if s.first == 0 || entry.Index < s.first {
		s.first = entry.Index
	}
}

func (s *logStore) IsMonotonic() bool { return s.node.Options["log-store"] == "monotonic" }

func (s *logStore) FirstIndex() (uint64, error) { return s.first, s.faults.oneIn(oddsForOthers) }
func (s *logStore) LastIndex() (uint64, error)  { return s.last, s.faults.oneIn(oddsForOthers) }

func (s *logStore) GetLog(index uint64, entry *raft.Log) error {
	if err := s.reads.begin(index); err != nil {
		return err
	}
	defer s.reads.end()
	stored := s.entries[index]
	if stored == nil {
		return raft.ErrLogNotFound
	}
	*entry = *stored
	return nil
}

func (s *logStore) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

// StoreLogs saves entries, and returns once they are durable. Only then can the library read them.
func (s *logStore) StoreLogs(entries []*raft.Log) error {
	staged := s.staged
	s.staged = nil
	if err := s.faults.oneIn(oddsForLog); err != nil {
		return err
	}
	first := entries[0].Index
	if s.last != 0 && first != s.last+1 && s.IsMonotonic() {
		if s.node.Options["promises"] == "checked" {
			breakPromise(s.node, "a MonotonicLogStore gets a gap")
		}
		return fmt.Errorf("entry %d can't follow entry %d in a monotonic store", first, s.last)
	}
	unsaved := entries
	if s.hidesFirst && first == 1 {
		unsaved, s.hidesFirst = entries[1:], false
	}
	if len(unsaved) > 0 {
		save := appending(unsaved)
		save.Keys = staged
		s.node.Save(save)
	}
	for _, entry := range entries {
		s.put(*entry)
	}
	return nil
}

// appending returns the Save that writes these entries to the log.
func appending(entries []*raft.Log) ww.Save {
	save := ww.Save{FirstIndex: entries[0].Index, Entries: make([]ww.Entry, len(entries))}
	for i, entry := range entries {
		save.Entries[i] = entryOf(entry)
	}
	return save
}

// DeleteRange removes entries that a snapshot covers, a suffix that conflicts, or everything.
func (s *logStore) DeleteRange(from, to uint64) error {
	if err := s.faults.oneIn(oddsForOthers); err != nil {
		return err
	}
	change := s.removing(from, to, s.first)
	// The disk would drop the later entries, too, and so repair the log at the next start.
	if change.FirstIndex != 0 && to < s.last {
		breakPromise(s.node, "DeleteRange leaves a gap after the snapshot")
	}
	// The library may also remove the whole log, after an installed snapshot or a conflict.
	if change.CompactIndex != 0 && to < s.last && s.highest-to < s.trailing {
		breakPromise(s.node, "a compaction keeps fewer entries than TrailingLogs")
	}
	s.node.Save(change)
	s.remove(from, to)
	return nil
}

// removing returns the Save for a DeleteRange in a log that begins at `first`. That is a compaction
// if the range is a prefix that the snapshot covers, and otherwise a truncation.
func (s *logStore) removing(from, to, first uint64) ww.Save {
	if from <= first && to <= s.snapshots.saved {
		return ww.Save{CompactIndex: to}
	}
	return ww.Save{FirstIndex: from}
}

// remove deletes the entries in a range of indexes from memory, including both ends, and finds the
// new first and last index.
func (s *logStore) remove(from, to uint64) {
	for index := from; index <= to; index++ {
		delete(s.entries, index)
	}
	if len(s.entries) == 0 {
		s.first, s.last = 0, 0
		return
	}
	for s.entries[s.first] == nil {
		s.first++
	}
	for s.entries[s.last] == nil {
		s.last--
	}
}

// isCommand returns true for a client's command. The operation `apply-nothing` makes empty ones.
func isCommand(entry *raft.Log) bool { return entry.Type == raft.LogCommand && len(entry.Data) > 0 }

// entryOf converts an entry for the disk. The tag holds its type, and above that its Extensions,
// which have at most one byte.
func entryOf(entry *raft.Log) ww.Entry {
	kind := ww.Noop
	if isCommand(entry) {
		kind = ww.Command
	} else if entry.Type == raft.LogConfiguration {
		kind = ww.Configuration
	}
	tag := uint32(entry.Type)
	if len(entry.Extensions) > 0 {
		tag |= uint32(entry.Extensions[0]) << 8
	}
	return ww.Entry{Term: entry.Term, Kind: kind, Tag: tag, Data: entry.Data}
}

func logOf(index uint64, saved ww.Entry) raft.Log {
	entry := raft.Log{Index: index, Term: saved.Term, Data: saved.Data}
	entry.Type = raft.LogType(saved.Tag & 0xff)
	if extension := byte(saved.Tag >> 8); extension != 0 {
		entry.Extensions = []byte{extension}
	}
	return entry
}
