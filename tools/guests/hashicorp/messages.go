// Turns the library's requests and responses into messages, and tells the checks what they say.

package main

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"whitewater/ww"
)

// encodeRequest returns the bytes of a request, followed by its place in a pipeline, if it has one.
// For an InstallSnapshot, the caller appends the snapshot's data instead.
func encodeRequest(slot place, request any) []byte {
	data := encode(request)
	if slot != (place{}) {
		for _, number := range slot.numbers() {
			data = binary.AppendUvarint(data, *number)
		}
	}
	return data
}

func decodeRequest(message ww.Message,
	faults *transportFaults) (rpc raft.RPC, slot place, err error) {
	rpc.Command = newRequest(message.Kind)
	if rpc.Command == nil { // a later version has sent a pre-vote to one before 1.7
		return rpc, slot, errors.New("unknown kind of request")
	}
	rest, err := decode(message.Data, rpc.Command)
	if err != nil {
		return rpc, slot, err
	}
	if request, isSnapshot := rpc.Command.(*raft.InstallSnapshotRequest); isSnapshot {
		rpc.Reader = faults.newSnapshotStream(rest, request.Size)
	} else if len(rest) > 0 {
		for _, number := range slot.numbers() {
			value, size := binary.Uvarint(rest)
			*number, rest = value, rest[size:]
		}
	}
	return rpc, slot, nil
}

// The last byte of a reply says what precedes it.
const holdsResponse, holdsError = 0, 1

func encodeReply(request any, response raft.RPCResponse) ww.Message {
	if err := response.Error; err != nil {
		return ww.Message{Kind: ww.PlainMessage, Data: append([]byte(err.Error()), holdsError)}
	}
	reply := describeReply(request, response.Response)
	reply.Data = append(encode(response.Response), holdsResponse)
	return reply
}

func decodeReply(data []byte, response any) error {
	if last := len(data) - 1; data[last] == holdsError {
		return errors.New(string(data[:last]))
	}
	_, err := decode(data, response)
	return err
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

func appendMessage(slot place, a *raft.AppendEntriesRequest) ww.Message {
	index, term := lastEntryOf(a)
	return ww.Message{Kind: ww.AppendEntries, Data: encodeRequest(slot, a), Term: a.Term,
		Index: index, LastTerm: term, PrevIndex: a.PrevLogEntry, PrevTerm: a.PrevLogTerm,
		CommitIndex: a.LeaderCommitIndex}
}

func lastEntryOf(a *raft.AppendEntriesRequest) (index, term uint64) {
	if len(a.Entries) == 0 {
		return a.PrevLogEntry, a.PrevLogTerm
	}
	last := a.Entries[len(a.Entries)-1]
	return last.Index, last.Term
}

// describeReply returns the fields of a reply that the checks read. The library's replies don't say
// which index they acknowledge, so that comes from the request.
func describeReply(request, response any) ww.Message {
	switch r := response.(type) {
	case *raft.AppendEntriesResponse:
		index, _ := lastEntryOf(request.(*raft.AppendEntriesRequest))
		reply := ww.Message{Kind: ww.AppendEntriesReply, Answer: ww.AcceptedIf(r.Success),
			Term: r.Term, Index: index}
		if !r.Success {
			reply.Text = fmt.Sprintf("Success: false, LastLog: %d", r.LastLog)
		}
		return reply
	case *raft.RequestVoteResponse:
		return ww.Message{Kind: ww.RequestVoteReply, Answer: ww.AcceptedIf(r.Granted), Term: r.Term}
	case *raft.InstallSnapshotResponse:
		return ww.Message{Kind: ww.InstallSnapshotReply, Answer: ww.AcceptedIf(r.Success),
			Term: r.Term, Index: request.(*raft.InstallSnapshotRequest).LastLogIndex,
			Text: fmt.Sprintf("Success: %t", r.Success)} // a trace doesn't show this Answer
	case *raft.TimeoutNowResponse:
		return ww.Message{Kind: ww.PlainMessage}
	}
	return describePreVote(response)
}
