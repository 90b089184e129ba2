// Wraps any real store, and tells Whitewater what it begins to write, promises, and reads.
//
// The library gets all its answers from the real store. The wrappers also keep the adapter's stores
// in memory up to date, because Status and others look there, and must neither wait nor fail.

package main

import (
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"sync"

	"github.com/hashicorp/raft"

	"whitewater/ww"
)

type store interface {
	raft.LogStore
	raft.StableStore
	io.Closer
}

// checkedLog wraps a real LogStore, and reports each write and read to Whitewater.
type checkedLog struct {
	raft.LogStore
	memory *logStore
}

func (c checkedLog) IsMonotonic() bool {
	inner, ok := c.LogStore.(interface{ IsMonotonic() bool })
	return ok && inner.IsMonotonic()
}

func (c checkedLog) GetLog(index uint64, entry *raft.Log) (err error) {
	c.memory.node.Load(index, func() (*ww.Entry, error) {
		if err = c.LogStore.GetLog(index, entry); errors.Is(err, raft.ErrLogNotFound) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		stored := entryOf(entry)
		return &stored, nil
	})
	return err
}

func (c checkedLog) StoreLog(entry *raft.Log) error { return c.StoreLogs([]*raft.Log{entry}) }

func (c checkedLog) StoreLogs(entries []*raft.Log) error {
	write := func() error { return c.LogStore.StoreLogs(entries) }
	if err := c.memory.node.Persist(appending(entries), write); err != nil {
		return err
	}
	for _, entry := range entries {
		c.memory.put(*entry)
	}
	return nil
}

func (c checkedLog) DeleteRange(from, to uint64) error {
	first, err := c.FirstIndex() // ask the real store: a failed deletion may have moved it
	if err != nil {
		return err
	}
	change := c.memory.removing(from, to, cmp.Or(first, from))
	write := func() error { return c.LogStore.DeleteRange(from, to) }
	if err := c.memory.node.Persist(change, write); err != nil {
		return err
	}
	c.memory.remove(from, to)
	return nil
}

// checkedStable wraps a real StableStore, and reports each write to Whitewater.
type checkedStable struct {
	raft.StableStore
	memory   *stableStore
	voteTerm uint64 // the latest LastVoteTerm; the library writes LastVoteCand next

	// A heartbeat can write term 6 while the main goroutine writes term 5. Without this lock, we
	// couldn't tell which of the two the store has taken last.
	writing sync.Mutex
}

// SetUint64 writes a number to the real store, and tells Whitewater what that write promises. With
// atomic votes, the term of a vote is only remembered here, and not yet written.
func (c *checkedStable) SetUint64(key []byte, value uint64) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	m, change := c.memory, ww.Save{Keys: []ww.Key{numberKey(string(key), value)}}
	switch string(key) {
	case termKey:
		m.enter(value)
		change = ww.Save{Term: m.term, VotedFor: m.votedFor}
	case voteTermKey:
		c.voteTerm = value
		if m.node.Options["votes"] == "atomic" {
			return nil
		}
	}
	return m.node.Persist(change, func() error { return c.StableStore.SetUint64(key, value) })
}

// Set writes a key, usually LastVoteCand, which completes a vote. A real store can't write two keys
// at once, so with the option `votes atomic`, LastVoteTerm is held back and written after it. A
// crash in between is harmless, because the vote then still has an old term, and doesn't count.
func (c *checkedStable) Set(key, value []byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	m, change := c.memory, ww.Save{Keys: []ww.Key{{Name: string(key), Value: value}}}
	isVote, before := string(key) == candidateKey, m.votedFor
	if isVote && c.voteTerm == m.term {
		m.votedFor = idOf(value)
		change.Term, change.VotedFor = m.term, m.votedFor
	}
	isTermLast := isVote && m.node.Options["votes"] == "atomic"
	if isTermLast {
		change.Keys = append(change.Keys, numberKey(voteTermKey, c.voteTerm))
	}
	err := m.node.Persist(change, func() error {
		if err := c.StableStore.Set(key, value); err != nil || !isTermLast {
			return err
		}
		return c.StableStore.SetUint64([]byte(voteTermKey), c.voteTerm)
	})
	if err != nil {
		m.votedFor = before
	}
	return err
}

func numberKey(name string, value uint64) ww.Key {
	return ww.Key{Name: name, Value: binary.BigEndian.AppendUint64(nil, value)}
}

// checkedSnapshots wraps a real SnapshotStore, and reports each completed snapshot to Whitewater.
type checkedSnapshots struct {
	raft.SnapshotStore
	memory *snapshotStore
}

func (c checkedSnapshots) Create(version raft.SnapshotVersion, index, term uint64,
	members raft.Configuration, membersIndex uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := c.SnapshotStore.Create(version, index, term, members, membersIndex, t)
	if err != nil {
		return nil, err
	}
	meta := raft.SnapshotMeta{Index: index, Term: term,
		Configuration: members, ConfigurationIndex: membersIndex}
	written := &snapshot{SnapshotMeta: meta, store: c.memory}
	c.memory.created[sink.ID()] = written
	return checkedSink{sink, written}, nil
}

type checkedSink struct {
	raft.SnapshotSink
	written *snapshot
}

func (c checkedSink) Cancel() error { return cmp.Or(c.written.Cancel(), c.SnapshotSink.Cancel()) }

func (c checkedSink) Write(data []byte) (int, error) {
	c.written.data = append(c.written.data, data...)
	return c.SnapshotSink.Write(data)
}

func (c checkedSink) Close() error {
	if c.written.hasEnded {
		return c.SnapshotSink.Close()
	}
	c.written.hasEnded = true
	memory, change := c.written.store, ww.Save{Snapshot: c.written.describe(), KeepsLog: true}
	change.SnapshotMembers = c.written.members()
	if err := memory.node.Persist(change, c.SnapshotSink.Close); err != nil {
		return err
	}
	memory.add(c.written)
	return nil
}
