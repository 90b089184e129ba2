//go:build go1.25

// Package raft is a small Raft in the usual style of Go: a lock, goroutines, timers, and calls that
// block. It knows nothing of Whitewater. Config.Race switches on one of a few mistakes.
package raft

import (
	"sync"
	"time"
)

// Race is a mistake that shows only in some orders of goroutines and messages.
type Race string

const (
	LateVote      Race = "late-vote"       // a candidate counts a vote of an earlier term
	CheckThenLock Race = "check-then-lock" // Propose appends although it has stopped leading
	LockOrder     Race = "lock-order"      // two goroutines take two locks in opposite orders
)

// Entry is an entry of the log. The first one of each term has no command.
type Entry struct {
	Term    int
	Command []byte
}

// State is what a server keeps on disk. Servers and indexes count from 1.
type State struct {
	Term, VotedFor int
	Log            []Entry
}

// Host is the disk, the network, and the state machine of a server. Each method may block.
type Host interface {
	// Save writes the state, whose log is new from the index `first` on.
	Save(state State, first int)
	RequestVote(to int, request VoteRequest) (VoteReply, error)
	AppendEntries(to int, request AppendRequest) (AppendReply, error)
	Apply(index int, command []byte)
}

// Config holds the settings of a server.
type Config struct {
	ID, Servers     int
	ElectionTimeout time.Duration // the lower bound of the random timeout
	Heartbeat       time.Duration
	Race            Race
}

type role int

const (
	follower role = iota
	candidate
	leader
)

// Raft is one server.
type Raft struct {
	config Config
	host   Host

	mu          sync.Mutex
	state       State
	role        role
	leader      int
	commitIndex int
	committed   *sync.Cond
	deadline    time.Time // when the next election starts
	peers       map[int]*progress

	applying sync.Mutex // guards applied
	applied  int
}

// New starts a server with the state that it has saved.
func New(config Config, host Host, saved State) *Raft {
	r := &Raft{config: config, host: host, state: saved}
	r.committed = sync.NewCond(&r.mu)
	r.postponeElection()
	go r.watchLeader()
	go r.applyCommitted()
	return r
}

// Propose appends a command, or returns false if this server doesn't lead.
func (r *Raft) Propose(command []byte) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.role != leader {
		return false
	}
	if r.config.Race == CheckThenLock {
		r.mu.Unlock()
		r.mu.Lock()
	}
	r.append(command)
	return true
}

func (r *Raft) applyCommitted() {
	for {
		r.mu.Lock()
		for r.applied == r.commitIndex {
			r.committed.Wait()
		}
		if r.config.Race == LockOrder {
			r.mu.Unlock()
			r.applying.Lock()
			r.mu.Lock()
		} else {
			r.applying.Lock()
		}
		r.applied++
		index, command := r.applied, r.state.Log[r.applied-1].Command
		r.applying.Unlock()
		r.mu.Unlock()
		if len(command) > 0 {
			r.host.Apply(index, command)
		}
	}
}

// The caller must hold r.mu for all methods below.

func (r *Raft) commit(index int) {
	r.applying.Lock()
	defer r.applying.Unlock()
	if index > r.commitIndex {
		r.commitIndex = index
		r.committed.Signal()
	}
}

func (r *Raft) termAt(index int) int {
	if index == 0 {
		return 0
	}
	return r.state.Log[index-1].Term
}

func (r *Raft) isMajority(count int) bool { return count > r.config.Servers/2 }

func (r *Raft) saveVote(term, votedFor int) {
	r.state.Term, r.state.VotedFor = term, votedFor
	r.host.Save(r.state, len(r.state.Log)+1)
}

func (r *Raft) observeTerm(term int) {
	if term > r.state.Term {
		r.role, r.leader = follower, 0
		r.saveVote(term, 0)
	}
}
