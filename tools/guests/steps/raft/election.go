// Elections (§3.4 of Ongaro's dissertation).

package raft

func (r *Raft) postponeElection() {
	r.ticksLeft = r.config.ElectionTicks + 1 + r.config.Random.Intn(r.config.ElectionTicks)
}

func (r *Raft) saveVote(term, candidate uint64) {
	r.Term, r.VotedFor = term, candidate
	r.host.Save(r.State, r.lastIndex()+1)
}

func (r *Raft) becomeFollower(term uint64) {
	if r.Role == Leader {
		r.postponeElection()
	}
	r.Role, r.Leader = Follower, 0
	r.saveVote(term, 0)
}

func (r *Raft) campaign() {
	r.Role, r.Leader = Candidate, 0
	r.votes = map[uint64]bool{}
	r.saveVote(r.Term+1, r.config.ID)
	r.postponeElection()
	for _, peer := range r.config.Peers {
		r.send(peer, Message{Kind: Vote, Index: r.lastIndex(), LogTerm: r.termAt(r.lastIndex())})
	}
	r.countVote(r.config.ID)
}

func (r *Raft) answerCandidate(candidate uint64, request Message) Message {
	lastTerm := r.termAt(r.lastIndex())
	isUpToDate := request.LogTerm > lastTerm ||
		request.LogTerm == lastTerm && request.Index >= r.lastIndex()
	isFree := r.VotedFor == 0 || r.VotedFor == candidate
	isGranted := request.Term == r.Term && isFree && isUpToDate
	if isGranted {
		r.saveVote(r.Term, candidate)
		r.postponeElection()
	}
	return Message{Kind: VoteReply, IsAccepted: isGranted}
}

func (r *Raft) countVote(voter uint64) {
	r.votes[voter] = true
	if !r.isMajority(len(r.votes)) {
		return
	}
	r.Role, r.Leader = Leader, r.config.ID
	r.sentIndex, r.matchIndex = map[uint64]uint64{}, map[uint64]uint64{}
	for _, peer := range r.config.Peers {
		r.sentIndex[peer] = r.lastIndex()
	}
	r.Propose(nil) // older entries commit only together with one of this term
}
