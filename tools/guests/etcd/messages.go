// Sends and receives the library's messages, and tells Whitewater what each one promises.

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// send encodes and sends the library's messages, with the fields that the checks read. A message to
// this server itself goes straight back into the library.
func (s *server) send(messages []message) {
	for _, m := range messages {
		to := get(m.To)
		if to == s.id { // a response of the disk or the state machine
			s.deliver(m)
			continue
		}
		if get(m.Type) == pb.MsgSnap && s.disk.sendsLatest {
			m = s.withLatestState(m)
		}
		sent := ww.Message{Data: s.bytesOf(m)}
		label(&sent, m)
		if s.isRecorded {
			sent.Text = oneLine(raft.DescribeMessage(m, withoutCommand))
		}
		s.Send(to, sent)
		s.awaitAnswer(to, sent.Kind)
		if get(m.Type) == pb.MsgApp && len(m.Entries) > 0 {
			s.peers[to].lent = lentEntries{m.Entries, sent.Index, sent.LastTerm}
		}
	}
}

// bytesOf encodes a message, and the result is valid until the next call. Another version of the
// library gets a plain protocol buffer, because `encode` may use a faster format of our own.
func (s *server) bytesOf(m message) []byte {
	if s.mixesVersions {
		return marshal(pointerTo(m))
	}
	s.encoded = encode(s.encoded[:0], m)
	return s.encoded
}

func (s *server) messageIn(data []byte) message {
	if !s.mixesVersions {
		return decode(data)
	}
	m := &pb.Message{}
	unmarshal(data, m)
	return field(m)
}

// withLatestState returns a MsgSnap with the applied state in place of the stored snapshot, as the
// etcd server sends it. So the follower may get a later index than the leader expects.
func (s *server) withLatestState(original message) message {
	index := s.status.AppliedIndex
	term := must(s.disk.Term(index))
	// One Ready may have a MsgSnap of term 2, and a snapshot from the leader of term 3. A follower
	// in term 2 must not get the latter.
	if term > get(original.Term) {
		return original
	}
	metadata := &pb.SnapshotMetadata{Index: set(index), Term: set(term), ConfState: s.members}
	replaced := &pb.Message{}
	unmarshal(marshal(pointerTo(original)), replaced)
	setSnapshot(replaced, &pb.Snapshot{Data: s.State(index), Metadata: field(metadata)})
	return field(replaced)
}

// receive takes a message of the library, or an empty one, which is the receipt for a snapshot.
func (s *server) receive(from uint64, data []byte) {
	s.heardFrom(from)
	if len(data) == 0 {
		s.reportSnapshot(from, raft.SnapshotFinish)
		return
	}
	m := s.messageIn(data)
	if s.reportsLosses && get(m.Type) == pb.MsgSnap {
		s.Send(from, ww.Message{Kind: ww.PlainMessage, Text: "the snapshot has arrived"})
	}
	s.deliver(m)
}

// deliver passes a message to the library, which may reject only a forwarded proposal, or a
// response from a non-member. Any other rejection would look like a loss, which Raft survives.
func (s *server) deliver(m message) {
	isProposal, from := get(m.Type) == pb.MsgProp, get(m.From)
	if err := s.node.Step(m); err != nil && isProposal {
		s.checkDroppedProposal()
	} else if err != nil {
		s.require(s.inner.tracker.Progress[from] == nil, "Step rejects a message from a member")
	}
}

// label fills in the fields of `sent` that Whitewater's checks read, from the library's message.
func label(sent *ww.Message, m message) {
	sent.Kind = messageKinds[get(m.Type)]
	sent.Answer = ww.AcceptedIf(!get(m.Reject))
	sent.Term, sent.CommitIndex = get(m.Term), get(m.Commit)
	sent.Index, sent.LastTerm = get(m.Index), get(m.LogTerm)
	switch get(m.Type) {
	case pb.MsgSnap:
		sent.Index, sent.LastTerm = get(m.Snapshot.Metadata.Index), get(m.Snapshot.Metadata.Term)
	case pb.MsgApp:
		sent.PrevIndex, sent.PrevTerm = get(m.Index), get(m.LogTerm)
		if len(m.Entries) > 0 {
			last := m.Entries[len(m.Entries)-1]
			sent.Index, sent.LastTerm = get(last.Index), get(last.Term)
		}
	case pb.MsgAppResp:
		if get(m.Reject) {
			sent.PrevIndex, sent.PrevTerm = get(m.Index), get(m.LogTerm)
			sent.Index, sent.LastTerm = get(m.RejectHint), 0
		}
	}
}

// messageKinds has Whitewater's kind for each type of message; any other type is an OtherMessage. A
// heartbeat counts as an AppendEntries without entries, and its response as a reply that
// acknowledges no entry.
var messageKinds = map[pb.MessageType]ww.MessageKind{
	pb.MsgVote:           ww.RequestVote,
	pb.MsgVoteResp:       ww.RequestVoteReply,
	pb.MsgPreVote:        ww.PreVote,
	pb.MsgPreVoteResp:    ww.PreVoteReply,
	pb.MsgApp:            ww.AppendEntries,
	pb.MsgHeartbeat:      ww.AppendEntries,
	pb.MsgAppResp:        ww.AppendEntriesReply,
	pb.MsgHeartbeatResp:  ww.AppendEntriesReply,
	pb.MsgSnap:           ww.InstallSnapshot,
	pb.MsgTimeoutNow:     ww.TimeoutNow,
	pb.MsgProp:           ww.PlainMessage,
	pb.MsgTransferLeader: ww.PlainMessage,
	pb.MsgReadIndex:      ww.PlainMessage,
	pb.MsgReadIndexResp:  ww.PlainMessage,
}
