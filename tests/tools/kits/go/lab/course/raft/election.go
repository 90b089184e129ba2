// Elects a leader.

package raft

import (
	"math/rand"
	"strings"
	"time"
)

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) delayElection() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
}

func (rf *Raft) tick() {
	for range time.Tick(20 * time.Millisecond) {
		rf.mu.Lock()
		if isDue := time.Now().After(rf.deadline); isDue && rf.role == leader {
			rf.broadcast()
		} else if isDue {
			rf.stand()
		}
		rf.mu.Unlock()
	}
}

// isCurrent first adopts a later term.
func (rf *Raft) isCurrent(term int) bool {
	if term > rf.term {
		if rf.role == leader {
			rf.delayElection()
		}
		rf.term, rf.votedFor = term, -1
		rf.persist()
		rf.role = follower // after the save, as in many solutions
	}
	return term == rf.term
}

// call runs handle with the lock, if the reply arrives in the term of the request.
func (rf *Raft) call(peer int, method string, args, reply interface{}, term *int, handle func()) {
	asked := rf.term
	if variant == "reply_by_value" {
		reply = Reply{}
	} else if vote, ok := reply.(*RequestVoteReply); ok {
		reply = &vote // a needless pointer, which the course accepts
	}
	go func() {
		if rf.peers[peer].Call("Raft."+method, args, reply) {
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.isCurrent(*term) && rf.term == asked {
				handle()
			}
		}
	}()
}

func (rf *Raft) stand() {
	rf.role, rf.term, rf.votedFor = candidate, rf.term+1, rf.me
	rf.persist()
	rf.delayElection()
	votes, args := 1, &RequestVoteArgs{rf.term, rf.me, rf.last().Index, rf.last().Term}
	for peer := range rf.peers {
		if reply := new(RequestVoteReply); peer != rf.me {
			rf.call(peer, "RequestVote", args, reply, &reply.Term, func() {
				if reply.VoteGranted {
					votes++
				}
				if rf.role == candidate && 2*votes > len(rf.peers) {
					rf.lead()
				}
			})
		}
	}
}

func (rf *Raft) lead() {
	rf.role, rf.nextIndex, rf.matchIndex = leader, nil, make([]int, len(rf.peers))
	for range rf.peers {
		rf.nextIndex = append(rf.nextIndex, rf.last().Index+1)
	}
	if strings.HasSuffix(variant, "noops") {
		rf.appendEntry(nil)
	} else {
		rf.broadcast()
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	last := rf.last()
	reply.VoteGranted = rf.isCurrent(args.Term) &&
		(rf.votedFor == -1 || rf.votedFor == args.CandidateId) &&
		(args.LastLogTerm > last.Term ||
			args.LastLogTerm == last.Term && args.LastLogIndex >= last.Index)
	if reply.Term = rf.term; reply.VoteGranted {
		rf.votedFor = args.CandidateId
		rf.delayElection()
		DPrintf("peer %d votes for peer %d", rf.me, args.CandidateId)
		if variant != "vote_not_persisted" {
			rf.persist()
		}
	}
}
