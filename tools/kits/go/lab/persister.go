// The stand-in for the course's Persister.

//go:build go1.27

package lab

import (
	"bytes"
	"strconv"

	"whitewater/sim"
	"whitewater/ww"
)

// Persister has the methods of all years of the course. Whitewater can't read a solution's bytes,
// so each save also tells it the term, the vote, and the log that the solution has at that moment.
type Persister struct {
	state, snapshot []byte

	server *server
	saved  diskContents
}

// diskContents is a copy of what Whitewater's disk holds, from which the next save is computed.
type diskContents struct {
	term, votedFor uint64
	snapshotIndex  uint64
	entries        []ww.Entry // after the snapshot
	state          []byte
}

// The solution's bytes are saved in blocks of this size, so that a save writes only changed blocks.
const blockSize = 512

// load fills the persister with what has survived on the server's disk.
func (p *Persister) load(s *server) *Persister {
	for i := 0; s.Keys[strconv.Itoa(i)] != nil; i++ {
		p.state = append(p.state, s.Keys[strconv.Itoa(i)]...)
	}
	if s.Snapshot.Index != 0 {
		restored := labSnapshot{State: s.Snapshot.State}
		sim.Decode(s.Snapshot.Metadata, &restored.position)
		p.snapshot = sim.Encode(restored)
	}
	p.server, p.saved = s, diskContents{s.Term, s.VotedFor, s.Snapshot.Index, s.Entries, p.state}
	return p
}

// Save writes the state and the snapshot atomically. The whole server waits for the disk, because a
// solution expects a save to take no time.
func (p *Persister) Save(state, snapshot []byte) {
	p.state, p.snapshot = clone(state), clone(snapshot)
	if p.server != nil && p.server.status != nil {
		p.flush()
	}
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.snapshot) }
func (p *Persister) SaveSnapshot(snapshot []byte)                { p.Save(p.state, snapshot) }
func (p *Persister) ReadRaftState() []byte                       { return clone(p.state) }
func (p *Persister) ReadSnapshot() []byte                        { return clone(p.snapshot) }
func (p *Persister) RaftStateSize() int                          { return len(p.state) }
func (p *Persister) SnapshotSize() int                           { return len(p.snapshot) }

// Copy and Checkpoint are only for the course's tester, which must still compile.
func (p *Persister) Copy() *Persister       { return &Persister{state: p.state} }
func (p *Persister) Checkpoint() *Persister { return p.Copy() }

func clone(data []byte) []byte { return append([]byte(nil), data...) }

// checkRecovery fails the run if a restarted solution has lost its term, its vote, or entries that
// it had at its last save.
func (p *Persister) checkRecovery() {
	status, saved := p.server.status(), p.saved
	if term := uint64(status.Term); term < saved.term {
		p.server.breaks("it lost its term in a restart; check persist and readPersist")
	} else if term == saved.term && saved.votedFor != 0 && status.vote() != saved.votedFor {
		p.server.breaks("it lost its vote in a restart; check persist and readPersist")
	} else if status.SnapshotIndex+status.Log.length < int(saved.snapshotIndex)+len(saved.entries) {
		p.server.breaks("it lost entries in a restart; check persist and readPersist")
	} else {
		p.flush()
	}
}

// saveForSolution saves in the place of a solution that doesn't persist yet, because the checks
// learn of votes and entries only from saves. Such a solution is never restarted.
func (p *Persister) saveForSolution() {
	if p.server.lacksPersistence && p.server.status != nil {
		p.flush()
	}
}

// flush writes the solution's current state to Whitewater's disk, if it has changed. It ends the
// run instead if the log doesn't begin right after the saved snapshot.
func (p *Persister) flush() {
	snapshot, status := decodeSnapshot(p.snapshot), p.server.status()
	if status.Log.length > 0 && status.Log.entry(0).Term == 0 {
		p.server.Crashed(ww.Crash{Frames: []string{"whitewater.panic"}, // the adapter's mistake
			Message: "Status.Log begins with a dummy of term 0; leave it out, as in rf.log[1:]"})
	} else if snapshot.Index != uint64(status.SnapshotIndex) {
		p.server.breaks("it saved a log that follows index %d, but a snapshot up to %d",
			status.SnapshotIndex, snapshot.Index)
	} else if save, hasChanged := p.saved.update(status, snapshot, p.state); hasChanged {
		p.server.SaveAtOnce(save)
	}
}

// update makes the contents equal to the status, and returns the save that does so on the disk.
func (c *diskContents) update(status Status, snapshot labSnapshot, state []byte) (ww.Save, bool) {
	save := ww.Save{Term: uint64(status.Term), VotedFor: status.vote(),
		Keys: changedBlocks(c.state, state)}
	if snapshot.Index != c.snapshotIndex {
		save.Snapshot = ww.Snapshot{Index: snapshot.Index, Term: uint64(status.SnapshotTerm),
			State: snapshot.State, Metadata: sim.Encode(snapshot.position)}
		c.entries = nil // forget the saved entries, so that all are written again
	}
	unchanged := 0
	for unchanged < len(c.entries) && status.Log.has(unchanged, c.entries[unchanged]) {
		unchanged++
	}
	if unchanged < len(c.entries) || unchanged < status.Log.length || save.Snapshot.Index != 0 {
		save.FirstIndex = snapshot.Index + uint64(unchanged) + 1
	}
	for position := unchanged; position < status.Log.length; position++ {
		save.Entries = append(save.Entries, status.Log.entry(position))
	}
	hasChanged := save.Term != c.term || save.VotedFor != c.votedFor || save.FirstIndex != 0 ||
		len(save.Keys) > 0
	*c = diskContents{save.Term, save.VotedFor, snapshot.Index,
		append(c.entries[:unchanged], save.Entries...), state}
	return save, hasChanged
}

// at returns the saved entry at an index, or an entry of term 0 if there is none.
func (c *diskContents) at(index uint64) ww.Entry {
	if offset := index - c.snapshotIndex - 1; offset < uint64(len(c.entries)) {
		return c.entries[offset]
	}
	return ww.Entry{}
}

func (c *diskContents) isNoop(index uint64) bool { return c.at(index).Kind == ww.Noop }

// holds returns true if the saved log or snapshot has this entry. Some solutions accept a heartbeat
// without checking their log, so their reply alone doesn't acknowledge the entry.
func (c *diskContents) holds(index, term uint64) bool {
	return index <= c.snapshotIndex || c.at(index).Term == term
}

func (l Log) has(position int, saved ww.Entry) bool {
	if position >= l.length {
		return false
	}
	term, command := l.fieldsAt(position)
	text, _ := command.(string)
	return saved.Term == uint64(term) && string(saved.Data) == text
}

func changedBlocks(before, now []byte) (keys []ww.Key) {
	for i := 0; i*blockSize < max(len(before), len(now)); i++ {
		if !bytes.Equal(block(before, i), block(now, i)) {
			keys = append(keys, ww.Key{Name: strconv.Itoa(i), Value: block(now, i)})
		}
	}
	return keys
}

func block(data []byte, number int) []byte {
	begin := min(number*blockSize, len(data))
	return data[begin:min(begin+blockSize, len(data))]
}
