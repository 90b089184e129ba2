//go:build go1.25

// Replication of the log (§3.5 of Ongaro's dissertation).

package raft

import (
	"slices"
	"time"
)

type AppendRequest struct {
	Term, Leader              int
	PrevLogIndex, PrevLogTerm int
	Entries                   []Entry
	LeaderCommit              int
}

type AppendReply struct {
	Term    int
	Success bool
	Next    int // after a rejection: the index to try
}

// progress is what a leader knows of one follower, in one term.
type progress struct {
	next, match int
	wake        chan struct{}
}

// AppendEntries answers a leader.
func (r *Raft) AppendEntries(request AppendRequest) AppendReply {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.observeTerm(request.Term); request.Term < r.state.Term {
		return AppendReply{Term: r.state.Term}
	}
	r.role, r.leader = follower, request.Leader
	r.postponeElection()
	index, entries := request.PrevLogIndex, request.Entries
	if index > len(r.state.Log) {
		return AppendReply{Term: r.state.Term, Next: len(r.state.Log) + 1}
	} else if r.termAt(index) != request.PrevLogTerm {
		return AppendReply{Term: r.state.Term, Next: r.commitIndex + 1}
	}
	for len(entries) > 0 && index < len(r.state.Log) && r.termAt(index+1) == entries[0].Term {
		index, entries = index+1, entries[1:]
	}
	if len(entries) > 0 {
		r.state.Log = append(r.state.Log[:index], entries...)
		r.host.Save(r.state, index+1)
	}
	r.commit(min(request.LeaderCommit, index+len(entries)))
	return AppendReply{Term: r.state.Term, Success: true}
}

func (r *Raft) lead() {
	r.role, r.leader, r.peers = leader, r.config.ID, map[int]*progress{}
	for peer := range r.others {
		r.peers[peer] = &progress{next: len(r.state.Log) + 1, wake: make(chan struct{}, 1)}
		go r.replicate(r.state.Term, peer, r.peers[peer])
	}
	r.append(nil)
}

func (r *Raft) append(command []byte) {
	r.state.Log = append(r.state.Log, Entry{r.state.Term, command})
	r.host.Save(r.state, len(r.state.Log))
	r.advanceCommitIndex()
	for _, p := range r.peers {
		p.hurry()
	}
}

func (p *progress) hurry() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

func (r *Raft) replicate(term, peer int, p *progress) {
	heartbeat := time.NewTicker(r.config.Heartbeat)
	defer heartbeat.Stop()
	for {
		select {
		case <-p.wake:
		case <-heartbeat.C:
		}
		r.mu.Lock()
		if r.state.Term != term {
			r.mu.Unlock()
			return
		}
		const batch = 64
		previous, last := p.next-1, min(p.next-1+batch, len(r.state.Log))
		go r.send(peer, p, AppendRequest{term, r.config.ID, previous, r.termAt(previous),
			slices.Clone(r.state.Log[previous:last]), r.commitIndex})
		r.mu.Unlock()
	}
}

func (r *Raft) send(peer int, p *progress, request AppendRequest) {
	reply, err := r.host.AppendEntries(peer, request)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.observeTerm(reply.Term); err != nil || r.state.Term != request.Term {
		return
	}
	if reply.Success {
		if match := request.PrevLogIndex + len(request.Entries); match > p.match {
			p.match, p.next = match, match+1
			r.advanceCommitIndex()
			if match < len(r.state.Log) {
				p.hurry()
			}
		}
	} else if next := max(reply.Next, p.match+1); next < p.next {
		p.next = next
		p.hurry()
	}
}

// advanceCommitIndex counts copies only of entries of this term (§3.6.2).
func (r *Raft) advanceCommitIndex() {
	matches := []int{len(r.state.Log)}
	for _, p := range r.peers {
		matches = append(matches, p.match)
	}
	slices.Sort(matches)
	if index := matches[(len(matches)-1)/2]; r.termAt(index) == r.state.Term {
		r.commit(index)
	}
}
