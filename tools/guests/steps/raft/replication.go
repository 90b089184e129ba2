// Replication of the log (§3.5 of Ongaro's dissertation).

package raft

func (r *Raft) replicate() {
	r.ticksLeft = r.config.HeartbeatTicks
	for _, peer := range r.config.Peers {
		index := r.sentIndex[peer]
		entries := append([]Entry(nil), r.Log[index:]...)
		request := Message{Kind: Append, Index: index, LogTerm: r.termAt(index), Entries: entries}
		r.send(peer, request)
		r.sentIndex[peer] = r.lastIndex()
	}
}

func (r *Raft) answerLeader(leader uint64, request Message) Message {
	rejection := Message{Kind: AppendReply}
	if request.Term < r.Term {
		return rejection
	}
	r.Role, r.Leader = Follower, leader
	r.postponeElection()
	if r.termAt(request.Index) != request.LogTerm {
		return rejection
	}
	index, entries := request.Index, request.Entries
	for len(entries) > 0 && r.termAt(index+1) == entries[0].Term {
		index, entries = index+1, entries[1:]
	}
	if len(entries) > 0 {
		r.Log = append(r.Log[:index], entries...)
		r.host.Save(r.State, index+1)
		index = r.lastIndex()
	}
	for r.CommitIndex < request.CommitIndex && r.CommitIndex < index {
		r.commitNextEntry()
	}
	return Message{Kind: AppendReply, Index: index, IsAccepted: true}
}

func (r *Raft) trackFollower(peer uint64, reply Message) {
	if !reply.IsAccepted {
		r.sentIndex[peer] = reply.CommitIndex // committed entries are the same in both logs
	} else if reply.Index > r.matchIndex[peer] {
		r.matchIndex[peer] = reply.Index
		r.advanceCommitIndex(reply.Index)
	}
}

// advanceCommitIndex counts copies only of an entry of this term (§3.6.2).
func (r *Raft) advanceCommitIndex(index uint64) {
	copies := 1
	for _, peer := range r.config.Peers {
		if r.matchIndex[peer] >= index {
			copies++
		}
	}
	if !r.isMajority(copies) || r.termAt(index) != r.Term {
		return
	}
	for r.CommitIndex < index {
		r.commitNextEntry()
	}
}

func (r *Raft) commitNextEntry() {
	r.CommitIndex++
	if command := r.Log[r.CommitIndex-1].Command; len(command) > 0 {
		r.host.Apply(r.CommitIndex, command)
	}
}
