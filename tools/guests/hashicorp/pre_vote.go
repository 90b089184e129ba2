// Pre-vote, which came with version 1.7.0.

//go:build !raft16 && !raft11

package main

import (
	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const preVote = ww.SupportsPreVote

// Without this interface, the library would switch pre-vote off.
var _ raft.WithPreVote = (*transport)(nil)

func configurePreVote(config *raft.Config, n *sim.Node) { config.PreVoteDisabled = !n.PreVote }

func (t *transport) RequestPreVote(to raft.ServerID, address raft.ServerAddress,
	request *raft.RequestPreVoteRequest, reply *raft.RequestPreVoteResponse) error {
	t.preVoteTerm = request.Term
	message := ww.Message{Kind: ww.PreVote, Data: encodeRequest(place{}, request),
		Term: request.Term, Index: request.LastLogIndex, LastTerm: request.LastLogTerm}
	return t.call(to, address, message, reply)
}

func newPreVote() any { return new(raft.RequestPreVoteRequest) }

func describePreVote(response any) ww.Message {
	r := response.(*raft.RequestPreVoteResponse)
	return ww.Message{Kind: ww.PreVoteReply, Answer: ww.AcceptedIf(r.Granted), Term: r.Term}
}
