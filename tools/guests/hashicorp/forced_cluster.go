// Forces a new cluster from this server, with the library's RecoverCluster.

package main

import "github.com/hashicorp/raft"

// forceCluster makes this server the only member, and ends the process, as an operator's tool does.
// A usual start follows, with the fresh state machine that the library demands.
func (s *server) forceCluster(config *raft.Config, log raft.LogStore, stable raft.StableStore,
	snapshots raft.SnapshotStore) {
	err := raft.RecoverCluster(config, replayMachine{s.machine}, log, stable, snapshots,
		s.transport, configurationOf(s.Members))
	if err == nil && s.files != nil {
		err = s.files.Close()
	}
	if err != nil {
		s.Halt(err)
	}
	s.Leave()
}

// replayMachine is the FSM to which RecoverCluster applies the whole log, committed or not. It is
// also its own FSMSnapshot, because no command follows that snapshot.
type replayMachine struct{ *machine }

func (r replayMachine) Snapshot() (raft.FSMSnapshot, error) { return r, nil }

func (r replayMachine) Persist(sink raft.SnapshotSink) error {
	index := r.server.snapshots.created[sink.ID()].Index
	return savedState{index, r.server.State(index)}.writeTo(sink)
}

func (r replayMachine) Release() {}
