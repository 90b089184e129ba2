//go:build go1.25

// Elections (§3.4 of Ongaro's dissertation).

package raft

import (
	"log"
	"math/rand"
	"time"
)

type VoteRequest struct{ Term, Candidate, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

// RequestVote answers a candidate.
func (r *Raft) RequestVote(request VoteRequest) VoteReply {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.observeTerm(request.Term)
	last := len(r.state.Log)
	isUpToDate := request.LastLogTerm > r.termAt(last) ||
		request.LastLogTerm == r.termAt(last) && request.LastLogIndex >= last
	isFree := r.state.VotedFor == 0 || r.state.VotedFor == request.Candidate
	isGranted := request.Term == r.state.Term && isFree && isUpToDate
	if isGranted {
		r.saveVote(request.Term, request.Candidate)
		r.postponeElection()
	}
	return VoteReply{r.state.Term, isGranted}
}

func (r *Raft) watchLeader() {
	for {
		r.mu.Lock()
		if r.role == leader {
			r.postponeElection()
		} else if !time.Now().Before(r.deadline) {
			r.campaign()
		}
		pause := time.Until(r.deadline)
		r.mu.Unlock()
		time.Sleep(pause)
	}
}

func (r *Raft) postponeElection() {
	timeout := r.config.ElectionTimeout
	r.deadline = time.Now().Add(timeout + time.Duration(rand.Int63n(int64(timeout))))
}

func (r *Raft) campaign() {
	r.role, r.leader = candidate, 0
	r.saveVote(r.state.Term+1, r.config.ID)
	r.postponeElection()
	last, votes := len(r.state.Log), 0
	request := VoteRequest{r.state.Term, r.config.ID, last, r.termAt(last)}
	count := func() {
		isCurrent := r.state.Term == request.Term || r.config.Race == LateVote
		if votes++; r.role == candidate && isCurrent && r.isMajority(votes) {
			log.Printf("won term %d with %d votes", r.state.Term, votes)
			r.lead()
		}
	}
	count()
	for peer := range r.others {
		go func() {
			reply, err := r.host.RequestVote(peer, request)
			r.mu.Lock()
			defer r.mu.Unlock()
			if r.observeTerm(reply.Term); err == nil && reply.VoteGranted {
				count()
			}
		}()
	}
}

func (r *Raft) others(yield func(id int) bool) {
	if r.config.Servers == 1 { // the survivor of a larger cluster keeps its ID, such as 3
		return
	}
	for id := 1; id <= r.config.Servers; id++ {
		if id != r.config.ID && !yield(id) {
			return
		}
	}
}
