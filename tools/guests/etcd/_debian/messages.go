// Sends package raft's messages, and tells Whitewater what each one promises.
package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"

	"whitewater/ww"
)

// A heartbeat is an append without entries, and its reply accepts none. Forwarded requests and
// their answers are plain: they promise nothing.
var messageKinds = map[raftpb.MessageType]ww.MessageKind{
	raftpb.MsgVote: ww.RequestVote, raftpb.MsgVoteResp: ww.RequestVoteReply,
	raftpb.MsgPreVote: ww.PreVote, raftpb.MsgPreVoteResp: ww.PreVoteReply,
	raftpb.MsgApp: ww.AppendEntries, raftpb.MsgAppResp: ww.AppendEntriesReply,
	raftpb.MsgHeartbeat: ww.AppendEntries, raftpb.MsgHeartbeatResp: ww.AppendEntriesReply,
	raftpb.MsgSnap: ww.InstallSnapshot, raftpb.MsgTimeoutNow: ww.TimeoutNow,
	raftpb.MsgProp: ww.PlainMessage, raftpb.MsgTransferLeader: ww.PlainMessage,
	raftpb.MsgReadIndex: ww.PlainMessage, raftpb.MsgReadIndexResp: ww.PlainMessage}

func (s *server) send(messages []raftpb.Message) {
	for _, m := range messages {
		data, err := m.Marshal()
		check(err)
		last, previous := extentOf(m)
		message := ww.Message{Kind: messageKinds[m.Type], Answer: ww.AcceptedIf(!m.Reject),
			Data: data, Term: m.Term, Index: last.Index, LastTerm: last.Term,
			PrevIndex: previous.Index, PrevTerm: previous.Term, CommitIndex: m.Commit}
		if s.isRecorded {
			message.Text = raft.DescribeMessage(m, func([]byte) string { return "" })
		}
		s.Send(m.To, message)
		if m.Type == raftpb.MsgSnap { // report success; if it is lost, the next append is rejected
			s.node.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

// extentOf returns the last entry that a message names, and the one before its own entries.
func extentOf(m raftpb.Message) (last, previous raftpb.Entry) {
	named := raftpb.Entry{Index: m.Index, Term: m.LogTerm}
	switch {
	case m.Type == raftpb.MsgSnap:
		last.Index, last.Term = m.Snapshot.Metadata.Index, m.Snapshot.Metadata.Term
	case m.Type == raftpb.MsgApp && len(m.Entries) > 0:
		last, previous = m.Entries[len(m.Entries)-1], named
	case m.Type == raftpb.MsgApp:
		last, previous = named, named
	case m.Type == raftpb.MsgAppResp && m.Reject:
		last.Index, previous = m.RejectHint, named
	default:
		last = named
	}
	return last, previous
}
