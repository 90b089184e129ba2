// Config.RestoreCommittedLogs, which came with version 1.8.0: the log store keeps a commit index,
// and a starting server applies its log up to there. This file compiles with every version.

package main

import (
	"encoding/binary"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const commitKey = "CommitIndex"

// restoresCommitted is nil before version 1.8.0.
var restoresCommitted, _ = sim.FindField[raft.Config, bool]("RestoreCommittedLogs")

// committedLogsOptions returns the option that sets RestoreCommittedLogs, if this version has that.
// With `capped`, the store reports a commit index that avoids the known bugs of the setting.
func committedLogsOptions() []ww.Option {
	if restoresCommitted == nil {
		return nil
	}
	return []ww.Option{
		{Name: "restore-committed", Values: "off capped on"},
	}
}

// StageCommitIndex keeps the index for the next StoreLogs, which saves both at once.
func (s *logStore) StageCommitIndex(index uint64) error {
	if err := s.faults.oneIn(oddsForLog); err != nil {
		return err
	}
	s.staged = []ww.Key{numberKey(commitKey, index)}
	return nil
}

// GetCommitIndex returns the commit index that the disk had at this start.
func (s *logStore) GetCommitIndex() (uint64, error) {
	saved, ok := s.node.Keys[commitKey]
	if !ok {
		return 0, nil
	}
	index := min(binary.BigEndian.Uint64(saved), s.last)
	if s.node.Options["restore-committed"] != "capped" {
		return index, nil
	}
	const queuedBatches = 128 // the capacity of the channel to the state machine
	return min(index, s.snapshots.saved+queuedBatches, s.configurationAfter(0)-1), nil
}

// configurationAfter returns the index of the first configuration after both `index` and the
// snapshot. Without one, it returns an index beyond the log.
func (s *logStore) configurationAfter(index uint64) uint64 {
	for index = max(index, s.snapshots.saved) + 1; index <= s.last; index++ {
		if entry := s.entries[index]; entry != nil && entry.Type == raft.LogConfiguration {
			break
		}
	}
	return index
}

// restoreCommittedLogs sets RestoreCommittedLogs if the options ask for it, and returns a check to
// call after NewRaft. Neither LogCache nor a real store tracks the commit index, so they run
// without the setting.
func (s *server) restoreCommittedLogs(config *raft.Config, log raft.LogStore) (check func()) {
	if restoresCommitted == nil || s.Options["restore-committed"] == "off" {
		return func() {}
	}
	if log != raft.LogStore(s.log) {
		s.checkIncompatibleStore(*config)
		return func() {}
	}
	*restoresCommitted(config) = true
	// With the adapter's own stores, NewRaft has nothing to wait for.
	deadline := time.AfterFunc(s.ElectionTimeoutMin, func() {
		breakPromise(s.Node, "NewRaft does not return")
	})
	committed := must(s.log.GetCommitIndex())
	return func() {
		deadline.Stop()
		s.requireAlways(*lastAppliedOf(s.raft) >= committed, "NewRaft skips committed entries")
		s.requireAlways(s.log.configurationAfter(*serversIndexOf(s.raft)) > s.log.last,
			"NewRaft forgets a configuration")
	}
}

func (s *server) checkIncompatibleStore(config raft.Config) {
	*restoresCommitted(&config) = true
	store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	_, err := raft.NewRaft(&config, s.machine, store, store, snapshots, s.transport)
	s.requireAlways(err != nil, "NewRaft accepts a store without a commit index")
}
