// Copies the leader's log and snapshot to its followers.

package raft

import "time"

type AppendEntriesArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type InstallSnapshotArgs struct {
	Term, LastIncludedIndex, LastIncludedTerm, CommandIndex int
	Data                                                    []byte
}

type Reply struct {
	Term, CommitIndex int
	Success           bool
}

func (rf *Raft) broadcast() {
	rf.deadline = time.Now().Add(80 * time.Millisecond)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	first, next, reply := rf.log[0], rf.nextIndex[peer], new(Reply)
	if next <= first.Index {
		args := InstallSnapshotArgs{rf.term, first.Index, first.Term, first.CommandIndex,
			rf.snapshot}
		rf.call(peer, "InstallSnapshot", args, reply, &reply.Term, func() {
			if reply.Success {
				rf.matches(peer, first.Index)
			}
		})
		return
	}
	args := &AppendEntriesArgs{rf.term, next - 1, rf.at(next - 1).Term, rf.commitIndex,
		append([]Entry(nil), rf.log[next-first.Index:]...)}
	rf.call(peer, "AppendEntries", args, reply, &reply.Term, func() {
		if reply.Success {
			rf.matches(peer, args.PrevLogIndex+len(args.Entries))
		} else if rf.nextIndex[peer] == next {
			rf.nextIndex[peer] = reply.CommitIndex + 1
		}
	})
}

func (rf *Raft) matches(peer, index int) {
	if index <= rf.matchIndex[peer] {
		return
	}
	rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1
	copies := 1
	for _, match := range rf.matchIndex {
		if match >= index {
			copies++
		}
	}
	if 2*copies > len(rf.peers) && index > rf.commitIndex && rf.at(index).Term == rf.term {
		rf.commit(index)
	}
}

func (rf *Raft) follows(term int, reply *Reply) bool {
	if rf.isCurrent(term) {
		rf.role = follower
		rf.delayElection()
	}
	reply.Term, reply.CommitIndex = rf.term, rf.commitIndex
	return term == rf.term
}

func (rf *Raft) holds(index, term int) bool {
	return index <= rf.log[0].Index || index <= rf.last().Index && rf.at(index).Term == term
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Success = rf.follows(args.Term, reply) && rf.holds(args.PrevLogIndex, args.PrevLogTerm)
	if !reply.Success {
		return
	}
	for i, entry := range args.Entries {
		if !rf.holds(entry.Index, entry.Term) {
			rf.log = append(rf.log[:entry.Index-rf.log[0].Index], args.Entries[i:]...)
			if variant != "entries_not_persisted" {
				rf.persist()
			}
			break
		}
	}
	if last := args.PrevLogIndex + len(args.Entries); last < args.LeaderCommit {
		rf.commit(last)
	} else {
		rf.commit(args.LeaderCommit)
	}
}

func (rf *Raft) InstallSnapshot(args InstallSnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Success = rf.follows(args.Term, reply); !reply.Success {
		return
	} else if variant != "installs_late" || rf.holds(args.LastIncludedIndex, args.LastIncludedTerm) {
		rf.install(args)
		return
	}
	reply.Success = false
	go func() {
		rf.applyCh <- ApplyMsg{SnapshotValid: true, Snapshot: args.Data,
			SnapshotIndex: args.LastIncludedIndex, SnapshotTerm: args.LastIncludedTerm}
	}()
}

// CondInstallSnapshot is from the course of 2021. Later solutions often keep it, and return true.
func (rf *Raft) CondInstallSnapshot(term, index int, snapshot []byte) bool {
	if variant != "installs_late" {
		return true
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.commitIndex || rf.holds(index, term) {
		return false
	}
	rf.install(InstallSnapshotArgs{rf.term, index, term, index, snapshot})
	return true
}

func (rf *Raft) install(args InstallSnapshotArgs) {
	if !rf.holds(args.LastIncludedIndex, args.LastIncludedTerm) {
		rf.log = []Entry{{args.LastIncludedIndex, args.LastIncludedTerm, args.CommandIndex, nil}}
		rf.snapshot = args.Data
		rf.persist()
	}
	rf.commit(args.LastIncludedIndex)
}
