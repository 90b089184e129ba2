// Package raft is a small solution of the lab. The variable VARIANT chooses a style or a mistake.
package raft

import (
	"bytes"
	"encoding/gob"
	"os"
	"strings"
	"sync"
	"time"

	"course/labrpc"
)

var variant = os.Getenv("VARIANT")

type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	CommandIndex, SnapshotIndex, SnapshotTerm int
	Command                                   interface{}
	Snapshot                                  []byte
}

type Entry struct {
	Index, Term  int
	CommandIndex int // it doesn't count hidden no-ops
	Command      interface{}
}

const (
	follower = iota
	candidate
	leader
)

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	committed *sync.Cond
	applyCh   chan ApplyMsg

	term, votedFor int
	log            []Entry // begins with the last entry of the snapshot
	snapshot       []byte

	role, commitIndex     int
	deadline              time.Time // of the next election or heartbeat
	nextIndex, matchIndex []int
}

type persistent struct {
	Term, VotedFor int
	Log            []Entry
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	saved := persistent{VotedFor: -1, Log: []Entry{{}}}
	if state := persister.ReadRaftState(); len(state) > 0 {
		saved = persistent{}
		must(gob.NewDecoder(bytes.NewReader(state)).Decode(&saved))
	}
	rf := &Raft{peers: peers, me: me, persister: persister, snapshot: persister.ReadSnapshot(),
		term: saved.Term, votedFor: saved.VotedFor, log: saved.Log, commitIndex: saved.Log[0].Index}
	rf.committed, rf.applyCh = sync.NewCond(&rf.mu), applyCh
	rf.delayElection()
	go rf.tick()
	go rf.apply(applyCh, rf.commitIndex)
	return rf
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (rf *Raft) persist() {
	saved, snapshot := persistent{rf.term, rf.votedFor, rf.log}, rf.snapshot
	if strings.HasPrefix(variant, "only_") {
		return
	} else if variant == "vote_not_encoded" {
		saved.VotedFor = -1
	} else if variant == "snapshot_not_saved" {
		snapshot = nil
	} else if variant == "snapshot_cut_short" {
		snapshot = snapshot[:len(snapshot)/2]
	}
	var state bytes.Buffer
	must(gob.NewEncoder(&state).Encode(saved))
	rf.persister.Save(state.Bytes(), snapshot)
}

func (rf *Raft) last() Entry        { return rf.log[len(rf.log)-1] }
func (rf *Raft) at(index int) Entry { return rf.log[index-rf.log[0].Index] }

func (rf *Raft) GetState() (term int, isLeader bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.term, rf.role == leader
}

func (rf *Raft) Start(command interface{}) (index, term int, isLeader bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role == leader && variant != "only_elections" {
		rf.appendEntry(command)
	}
	return rf.last().CommandIndex, rf.term, rf.role == leader
}

func (rf *Raft) appendEntry(command interface{}) {
	entry := Entry{rf.last().Index + 1, rf.term, rf.last().CommandIndex + 1, command}
	if command == nil && variant == "hidden_noops" {
		entry.CommandIndex--
	}
	rf.log = append(rf.log, entry)
	rf.persist()
	rf.broadcast()
}

func (rf *Raft) Snapshot(commandIndex int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for index := rf.commitIndex; index > rf.log[0].Index; index-- {
		if rf.at(index).CommandIndex == commandIndex {
			rf.log, rf.snapshot = rf.log[index-rf.log[0].Index:], snapshot
			rf.persist()
		}
	}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.committed.Signal()
	}
}

func (rf *Raft) apply(applyCh chan ApplyMsg, applied int) {
	for rf.mu.Lock(); ; {
		for applied >= rf.commitIndex {
			rf.committed.Wait()
		}
		var message ApplyMsg
		first := rf.log[0]
		bothWait := applied < first.Index && rf.commitIndex > first.Index
		if variant == "entry_before_snapshot" && bothWait {
			applied = first.Index
		}
		if applied < first.Index {
			applied = first.Index
			message = ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot,
				SnapshotIndex: first.CommandIndex, SnapshotTerm: first.Term}
		} else {
			applied++
			entry := rf.at(applied)
			message = ApplyMsg{Command: entry.Command, CommandIndex: entry.CommandIndex,
				CommandValid: entry.CommandIndex > rf.at(applied-1).CommandIndex}
		}
		if variant == "applies_with_lock" {
			applyCh <- message
			continue
		}
		rf.mu.Unlock()
		applyCh <- message
		if variant == "entry_after_snapshot" && message.SnapshotValid {
			applyCh <- ApplyMsg{CommandValid: true, CommandIndex: message.SnapshotIndex}
		}
		rf.mu.Lock()
	}
}
