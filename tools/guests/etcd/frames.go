// Reads the frames that Whitewater sends. Go evaluates the calls in a literal from left to right.
package main

import "go.etcd.io/etcd/raft/raftpb"

const commandEntry, noopEntry, configurationEntry = 0, 1, 2

const (
	tickEvent = iota + 1
	messageEvent
	savedEvent
	proposeEvent
	readEvent
	changeMembersEvent
	transferEvent
	snapshotTakenEvent
)

type event struct {
	kind, peer, now, id uint64
	data                frame
}

func (f *frame) event() event {
	return event{f.number(), f.number(), f.number(), f.number(), f.bytes()}
}

type boot struct {
	id, incarnation, seed, now         uint64
	members                            raftpb.ConfState
	preVote, checkQuorum, isRecorded   bool
	electionTimeout, heartbeatInterval uint64 // in milliseconds
	term, votedFor                     uint64
	entries                            []raftpb.Entry
	snapshot                           raftpb.Snapshot
	keep, batch, inflight              uint64
	keys                               map[string]frame
	options                            []string
}

func (f *frame) boot() boot {
	b := boot{id: f.number(), incarnation: f.number(), seed: f.number(), now: f.number(),
		members: f.members(), preVote: f.number() != 0, checkQuorum: f.number() != 0}
	b.electionTimeout, _, b.heartbeatInterval = f.number(), f.number(), f.number()
	b.term, b.votedFor, b.entries, b.snapshot = f.number(), f.number(), f.entries(), f.snapshot()
	b.keep, _, _ = f.number(), f.number(), f.number()
	b.batch, b.inflight, _ = f.number(), f.number(), f.number()
	b.keys = map[string]frame{}
	for count := f.number(); count > 0; count-- {
		key := string(f.bytes())
		b.keys[key] = f.bytes()
	}
	for count := f.number(); count > 0; count-- {
		b.options = append(b.options, string(f.bytes()))
	}
	b.isRecorded = f.number() != 0
	return b
}

func (f *frame) members() (members raftpb.ConfState) {
	for count := f.number(); count > 0; count-- {
		if id := f.number(); f.number() == 0 {
			members.Learners = append(members.Learners, id)
		} else {
			members.Voters = append(members.Voters, id)
		}
	}
	return members
}

// entries reads the index of the first entry, then the list.
func (f *frame) entries() []raftpb.Entry {
	first, entries := f.number(), make([]raftpb.Entry, f.number())
	for i := range entries {
		term, kind, _, data := f.number(), f.number(), f.number(), f.bytes()
		entries[i] = raftpb.Entry{Index: first + uint64(i), Term: term, Data: data}
		if kind == configurationEntry {
			entries[i].Type = raftpb.EntryConfChangeV2
		}
	}
	return entries
}

func (f *frame) snapshot() (snapshot raftpb.Snapshot) {
	_, _, snapshot.Data = f.number(), f.number(), f.bytes() // the metadata has both numbers, too
	check(snapshot.Metadata.Unmarshal(f.bytes()))
	return snapshot
}
