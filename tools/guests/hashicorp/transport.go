// The transport. It has the concurrency of the library's NetworkTransport: each connection has a
// goroutine, which handles heartbeats itself and passes other requests to the main goroutine.

package main

import (
	"bytes"
	"context"
	"io"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

type transport struct {
	node      *sim.Node
	requests  chan raft.RPC
	heartbeat func(raft.RPC)
	pipelines uint64                  // that it has opened
	turns     map[place]chan struct{} // closed once the request before that place has its reply
}

func newTransport(n *sim.Node) *transport {
	return &transport{node: n, requests: make(chan raft.RPC), turns: map[place]chan struct{}{}}
}

func (t *transport) Consumer() <-chan raft.RPC              { return t.requests }
func (t *transport) SetHeartbeatHandler(f func(raft.RPC))   { t.heartbeat = f }
func (t *transport) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }
func (t *transport) LocalAddr() raft.ServerAddress {
	return raft.ServerAddress(nameOf(t.node.ID))
}
func (t *transport) EncodePeer(_ raft.ServerID, address raft.ServerAddress) []byte {
	return []byte(address)
}

func (t *transport) AppendEntries(to raft.ServerID, _ raft.ServerAddress,
	request *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	return t.call(to, describeAppend(request), envelope(place{}, request), reply)
}

func (t *transport) RequestVote(to raft.ServerID, _ raft.ServerAddress,
	request *raft.RequestVoteRequest, reply *raft.RequestVoteResponse) error {
	message := ww.Message{Kind: ww.RequestVote, Term: request.Term, Index: request.LastLogIndex,
		LastTerm: request.LastLogTerm}
	return t.call(to, message, envelope(place{}, request), reply)
}

func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress,
	request *raft.TimeoutNowRequest, reply *raft.TimeoutNowResponse) error {
	return t.call(to, ww.Message{Kind: ww.TimeoutNow}, envelope(place{}, request), reply)
}

func (t *transport) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress,
	request *raft.InstallSnapshotRequest, reply *raft.InstallSnapshotResponse, data io.Reader) error {
	state, err := io.ReadAll(data)
	if err != nil {
		return err
	}
	message := ww.Message{Kind: ww.InstallSnapshot, Term: request.Term, Index: request.LastLogIndex}
	return t.call(to, message, append(envelope(place{}, request), state...), reply)
}

func envelope(at place, request any) []byte { return append(sim.Encode(at), sim.Encode(request)...) }

func (t *transport) call(to raft.ServerID, message ww.Message, data []byte, reply any) error {
	message.Data = data
	answer, err := t.node.Call(context.Background(), idOf(to), message, t.node.ElectionTimeoutMin)
	if err == nil {
		sim.Decode(answer.Data, reply)
	}
	return err
}

func (t *transport) Handle(_ uint64, message ww.Message) (reply ww.Message, ok bool) {
	var at place
	responses := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: newRequest(message.Kind), RespChan: responses}
	rpc.Reader = bytes.NewReader(sim.Decode(sim.Decode(message.Data, &at), rpc.Command))
	if at.Pipeline != 0 {
		if !t.awaitTurn(at) {
			return reply, false
		}
		defer t.endTurn(at)
	}
	if isHeartbeat(rpc.Command) && t.node.Options["heartbeats"] == "beside" {
		t.heartbeat(rpc)
	} else {
		t.requests <- rpc
	}
	response := <-responses
	if response.Error != nil {
		return reply, false
	}
	reply = describeReply(rpc.Command, response.Response)
	reply.Data = sim.Encode(response.Response)
	return reply, true
}

func isHeartbeat(request any) bool {
	a, ok := request.(*raft.AppendEntriesRequest)
	return ok && a.PrevLogEntry == 0 && len(a.Entries) == 0 && a.LeaderCommitIndex == 0
}

func newRequest(kind ww.MessageKind) any {
	switch kind {
	case ww.AppendEntries:
		return new(raft.AppendEntriesRequest)
	case ww.RequestVote:
		return new(raft.RequestVoteRequest)
	case ww.InstallSnapshot:
		return new(raft.InstallSnapshotRequest)
	case ww.TimeoutNow:
		return new(raft.TimeoutNowRequest)
	}
	return newPreVote()
}

func describeAppend(a *raft.AppendEntriesRequest) ww.Message {
	message := ww.Message{Kind: ww.AppendEntries, Term: a.Term, Index: a.PrevLogEntry,
		LastTerm: a.PrevLogTerm, PrevIndex: a.PrevLogEntry, PrevTerm: a.PrevLogTerm,
		CommitIndex: a.LeaderCommitIndex}
	for _, entry := range a.Entries {
		message.Index, message.LastTerm = entry.Index, entry.Term
	}
	return message
}

func describeReply(request, response any) ww.Message {
	switch r := response.(type) {
	case *raft.AppendEntriesResponse:
		return ww.Message{Kind: ww.AppendEntriesReply, Answer: ww.AcceptedIf(r.Success), Term: r.Term,
			Index: describeAppend(request.(*raft.AppendEntriesRequest)).Index}
	case *raft.RequestVoteResponse:
		return ww.Message{Kind: ww.RequestVoteReply, Answer: ww.AcceptedIf(r.Granted), Term: r.Term}
	case *raft.InstallSnapshotResponse:
		return ww.Message{Kind: ww.InstallSnapshotReply, Answer: ww.AcceptedIf(r.Success),
			Term: r.Term, Index: request.(*raft.InstallSnapshotRequest).LastLogIndex}
	case *raft.TimeoutNowResponse:
		return ww.Message{Kind: ww.PlainMessage}
	}
	return describePreVote(response)
}
