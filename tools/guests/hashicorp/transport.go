// The transport. It has the concurrency of the library's NetworkTransport: each connection has a
// goroutine, which handles heartbeats itself and passes other requests to the main goroutine.

package main

import (
	"io"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

type transport struct {
	node           *sim.Node
	server         *server
	address        []byte
	connections    *connections
	faults         transportFaults
	requests       chan raft.RPC
	spareResponses chan raft.RPCResponse // an earlier request's channel for reuse, or nil
	// The library's fast path for heartbeats; nil: they are queued.
	heartbeat   func(raft.RPC)
	pipelines   uint64 // how many this server has opened
	inboxes     map[pipelineID]*inbox
	preVoteTerm uint64 // the latest term for which this server has asked for pre-votes
}

func newTransport(s *server) *transport {
	t := &transport{
		node:     s.Node,
		server:   s,
		address:  []byte(addressOf(s.ID)),
		faults:   newTransportFaults(s.Node),
		requests: make(chan raft.RPC),
		inboxes:  map[pipelineID]*inbox{},
	}
	t.connections = newConnections(s, t.handle)
	return t
}

func (t *transport) SetHeartbeatHandler(handler func(raft.RPC)) {
	if t.node.Options["heartbeats"] == "beside" {
		t.heartbeat = handler
	}
}

func (t *transport) Consumer() <-chan raft.RPC { return t.requests }

func (t *transport) LocalAddr() raft.ServerAddress { return raft.ServerAddress(t.address) }

func (t *transport) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }

func (t *transport) EncodePeer(_ raft.ServerID, address raft.ServerAddress) []byte {
	// Each message's header has our own address, so avoid a copy.
	if string(address) == string(t.address) {
		return t.address
	}
	return []byte(address)
}

func (t *transport) AppendEntries(to raft.ServerID, address raft.ServerAddress,
	request *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	if t.server.promises.areChecked && isHeartbeat(request) {
		t.server.checkAddress(to, address)
	}
	t.server.checkSize(request)
	err := t.call(to, address, appendMessage(place{}, request), reply)
	t.server.checkTerms(request, err == nil && reply.Success)
	return err
}

func (t *transport) RequestVote(to raft.ServerID, address raft.ServerAddress,
	request *raft.RequestVoteRequest, reply *raft.RequestVoteResponse) error {
	message := ww.Message{Kind: ww.RequestVote, Data: encodeRequest(place{}, request),
		Term: request.Term, Index: request.LastLogIndex, LastTerm: request.LastLogTerm}
	return t.call(to, address, message, reply)
}

func (t *transport) TimeoutNow(to raft.ServerID, address raft.ServerAddress,
	request *raft.TimeoutNowRequest, reply *raft.TimeoutNowResponse) error {
	t.server.checkSuccessor(to)
	message := ww.Message{Kind: ww.TimeoutNow, Data: encodeRequest(place{}, request)}
	return t.call(to, address, message, reply)
}

func (t *transport) InstallSnapshot(to raft.ServerID, address raft.ServerAddress,
	request *raft.InstallSnapshotRequest, reply *raft.InstallSnapshotResponse,
	source io.Reader) error {
	state, err := io.ReadAll(source)
	if err != nil {
		return err
	}
	t.server.requireAlways(int64(len(state)) == request.Size, "InstallSnapshot has a wrong Size")
	state, isBroken := t.faults.truncate(state)
	data := append(encodeRequest(place{}, request), state...)
	begun := t.begin(t.dial(to, address), ww.Message{Kind: ww.InstallSnapshot, Data: data,
		Term: request.Term, Index: request.LastLogIndex, LastTerm: request.LastLogTerm})
	if isBroken {
		t.connections.reset(begun)
	}
	return t.await(begun, reply)
}

func (t *transport) call(to raft.ServerID, address raft.ServerAddress, request ww.Message,
	reply any) error {
	return t.await(t.begin(t.dial(to, address), request), reply)
}

// dial returns the server at an address. NetworkTransport ignores the ID, so the two must agree.
func (t *transport) dial(id raft.ServerID, address raft.ServerAddress) uint64 {
	t.server.requireAlways(idOf(address) == idOf(id), "a request goes to another server's address")
	return idOf(id)
}

// begin sends a request. Its write may block before or after the request leaves. If the connection
// breaks, the call fails at once, although the request may still be handled.
func (t *transport) begin(to uint64, request ww.Message) *call {
	t.faults.delayWrite()
	begun := t.connections.begin(to, request)
	if t.faults.breaks.strikes(oddsForRequests) {
		sim.NoteFault("the connection to n%d broke during a call", to)
		t.connections.reset(begun)
	}
	t.faults.delayWrite()
	return begun
}

func (t *transport) await(begun *call, reply any) error {
	answer, err := t.connections.await(begun)
	if err != nil {
		return err
	}
	return decodeReply(answer, reply)
}

// handle passes a request to the library, and waits for its response. A request of a pipeline first
// waits for the earlier ones, as it would on one TCP connection.
func (t *transport) handle(id callID, request ww.Message) (reply ww.Message, ok bool) {
	rpc, slot, err := decodeRequest(request, &t.faults)
	if err != nil { // NetworkTransport would close the connection, so the sender gets an error
		return encodeReply(nil, raft.RPCResponse{Error: err}), true
	}
	if slot != (place{}) {
		inbox := t.inboxOf(id, slot)
		if !inbox.awaitTurn(slot.Position, t.connections.timeout) {
			return reply, false
		}
		defer inbox.endTurn()
	}
	if t.server.promises.areChecked {
		defer t.server.checkHandling(rpc.Command)()
	}
	responses := t.spareResponses
	t.spareResponses = nil
	if responses == nil {
		responses = make(chan raft.RPCResponse, 1)
	}
	rpc.RespChan = responses
	if t.heartbeat != nil && isHeartbeat(rpc.Command) {
		t.heartbeat(rpc)
	} else {
		t.requests <- rpc
	}
	response := <-responses
	t.spareResponses = responses
	return encodeReply(rpc.Command, response), true
}
