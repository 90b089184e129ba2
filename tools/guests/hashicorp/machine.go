// The library's FSM. It passes each command to Whitewater, which keeps the actual state.

package main

import (
	"errors"
	"io"
	"math/rand"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
)

var errMachine = errors.New("the state machine has failed, and nothing has changed")

// machine implements raft.FSM.
type machine struct {
	server          *server
	applied         uint64
	lastCommand     uint64 // the index of the latest command or restored snapshot
	persisted       uint64 // the index of its latest own snapshot since the last restore
	hasGoneBack     bool   // the latest restore was older than its state, or the saved snapshot
	delays          randomFaults
	isWaiting       bool // true during the delay of a scenario's slow state machine
	restores        int  // how often Restore has replaced the state
	hasOpenSnapshot bool // the library hasn't released the latest FSMSnapshot

	atWork chan struct{} // unless it is nil, the next command closes it, and is slow
}

func newMachine(s *server) *machine {
	m := &machine{server: s, lastCommand: s.Snapshot.Index}
	if m.overlapsSnapshots() {
		m.delays.begin()
	}
	return m
}

// Apply responds with the entry, so the caller can tell whether it got its own response.
func (m *machine) Apply(entry *raft.Log) any {
	m.server.requireAlways(entry.Type == raft.LogCommand, "Apply gets an entry that is no command")
	m.wait()
	m.apply(entry)
	return entry
}

func (m *machine) wait() {
	m.isWaiting = true
	if m.atWork != nil {
		close(m.atWork)
		m.atWork = nil
		time.Sleep(m.server.ElectionTimeoutMin)
	}
	m.server.AwaitStateMachine()
	m.isWaiting = false
}

func (m *machine) StoreConfiguration(index uint64, members raft.Configuration) {
	m.applied = index
	if m.server.promises.areChecked {
		m.server.require(m.fitsEntry(index, members), "StoreConfiguration differs from its entry")
	}
}

// fitsEntry returns true if the entry at this index has these members, or is no longer in the log.
func (m *machine) fitsEntry(index uint64, members raft.Configuration) bool {
	entry := m.server.log.entries[index]
	return entry == nil || entry.Type == raft.LogConfiguration &&
		slices.Equal(members.Servers, raft.DecodeConfiguration(entry.Data).Servers)
}

func (m *machine) apply(entry *raft.Log) {
	m.applied = entry.Index
	if entry.Type == raft.LogCommand {
		m.server.requireAlways(wereProposed(entry.Extensions), "a command has wrong Extensions")
		if isCommand(entry) {
			m.server.Apply(entry.Index, entry.Data)
		}
		m.lastCommand = entry.Index
	}
}

type batchingMachine struct{ *machine }

var _ raft.BatchingFSM = batchingMachine{}

func (m batchingMachine) ApplyBatch(entries []*raft.Log) []any {
	m.server.requireAlways(uint64(len(entries)) <= m.server.Batch,
		"ApplyBatch gets more than MaxAppendEntries")
	m.wait()
	responses := make([]any, len(entries))
	for i, entry := range entries {
		m.server.requireAlways(entry.Type == raft.LogCommand || entry.Type == raft.LogConfiguration,
			"ApplyBatch gets an entry of the library's own")
		m.apply(entry)
		responses[i] = entry
	}
	return responses
}

// savedState is the content of a snapshot: Whitewater's state, and the index that it belongs to.
type savedState struct {
	Index uint64
	State []byte
}

// writeTo writes the state, and then closes or cancels the sink, as the library demands of Persist.
func (s savedState) writeTo(sink raft.SnapshotSink) error {
	if _, err := sink.Write(sim.Encode(s)); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Restore replaces the applied state by a snapshot's, unless Whitewater has already done so.
func (m *machine) Restore(source io.ReadCloser) error {
	data, err := io.ReadAll(source)
	if err != nil {
		return err
	}
	if m.server.raft != nil && m.server.RestoreFails() {
		return errMachine
	}
	var restored savedState
	sim.DecodeFromLibrary(data, &restored)
	m.hasGoneBack = restored.Index < max(m.applied, m.persisted, m.server.snapshots.saved)
	m.applied, m.lastCommand, m.persisted = restored.Index, restored.Index, 0
	m.restores++
	// At a start, Whitewater has restored the newest snapshot. But if the library can't read that
	// one's file, it takes an older one.
	if m.server.raft != nil || restored.Index != m.server.snapshots.saved {
		m.server.Restore(restored.Index, restored.State)
	}
	return nil
}

// Snapshot takes a state for each index that the snapshot may get, because Whitewater's states
// contain their index. If entry 7 is the last command and entry 8 a barrier, the library chooses
// 7 or 8, but doesn't tell the state machine whether it has passed that barrier.
func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	s := m.server
	s.requireAlways(!m.hasOpenSnapshot, "an FSMSnapshot is never released")
	first := max(m.applied, m.persisted)
	if m.refusesSnapshotAt(first) {
		return nil, errors.New("a newer snapshot is saved already")
	}
	if m.hasSkippedCommand() {
		breakPromise(s.Node, "a snapshot lacks a command")
		return nil, errors.New("a command is missing")
	}
	// The failure comes either now, or in Persist.
	if s.SnapshotFails() {
		if rand.Intn(2) == 0 {
			return nil, errMachine
		}
		m.hasOpenSnapshot = true
		return failingState{frozenState{machine: m}}, nil
	}
	states := map[uint64][]byte{first: s.State(first)}
	for index := first + 1; index <= *commitIndexOf(s.raft); index++ {
		entry := s.log.entries[index]
		if entry == nil || entry.Type == raft.LogCommand {
			break
		}
		if entry.Type == raft.LogBarrier {
			states[index] = s.State(index)
		}
	}
	m.hasOpenSnapshot = true
	return frozenState{m, states, m.restores}, nil
}

// refusesSnapshotAt returns true by default if the saved snapshot is ahead. Either a leader's
// snapshot isn't restored yet, or no command has followed the barrier at which it ends.
//
// With `fsm-snapshots overlapping`, it does so only if Whitewater may have no state for the index.
// That is so after the library has restored an outdated snapshot. And if entry 10 is no command,
// Whitewater may have passed it, and dropped the state at 9 for a leader's snapshot up to 10.
func (m *machine) refusesSnapshotAt(index uint64) bool {
	saved, next := m.server.snapshots.saved, m.server.log.entries[index+1]
	if !m.overlapsSnapshots() {
		return m.applied < saved
	}
	return index < saved && (m.hasGoneBack || next != nil && next.Type != raft.LogCommand)
}

// hasSkippedCommand returns true if the library has passed a configuration, but not a command
// before it. Whitewater itself notices that only at the next command.
func (m *machine) hasSkippedCommand() bool {
	for index := m.lastCommand + 1; index <= m.applied; index++ {
		if entry := m.server.log.entries[index]; entry != nil && entry.Type == raft.LogCommand {
			return true
		}
	}
	return false
}

func (m *machine) overlapsSnapshots() bool {
	return m.server.Options["fsm-snapshots"] == "overlapping"
}

// frozenState implements raft.FSMSnapshot.
type frozenState struct {
	machine  *machine
	byIndex  map[uint64][]byte
	restores int // of the machine, when it took these states
}

func (f frozenState) Persist(sink raft.SnapshotSink) error {
	m, taken := f.machine, f.machine.server.snapshots.created[sink.ID()]
	state, ok := f.byIndex[taken.Index]
	if !ok {
		breakPromise(m.server.Node, "a snapshot has another index than its state")
		return errors.Join(errors.New("there is no state for this index"), sink.Cancel())
	}
	f.checkMembers(taken)
	if f.restores == m.restores {
		m.persisted = taken.Index
	}
	m.delays.delay(oddsForSnapshots, longestSnapshot)
	return savedState{taken.Index, state}.writeTo(sink)
}

// checkMembers checks the members that the library has given to a snapshot of the adapter's own
// store. An entry that an earlier snapshot covers proves nothing, because the library keeps stale
// entries when it installs one.
func (f frozenState) checkMembers(taken *snapshot) {
	if f.machine.server.HasFiles() || taken.ConfigurationIndex <= taken.store.saved {
		return
	}
	isRight := f.machine.fitsEntry(taken.ConfigurationIndex, taken.Configuration)
	f.machine.server.requireAlways(isRight, "a snapshot has other members than its entry")
}

func (f frozenState) Release() { f.machine.hasOpenSnapshot = false }

// failingState is an FSMSnapshot that writes some bytes, and then fails.
type failingState struct{ frozenState }

func (failingState) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write([]byte("half a state"))
	return errors.Join(errMachine, err, sink.Cancel())
}
