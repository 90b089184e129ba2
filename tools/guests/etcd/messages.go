// Sends the package's messages, and tells Whitewater what each one promises.
package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// A heartbeat is an append without entries, and its reply accepts none. Forwarded requests and
// their answers are plain: they promise nothing.
var messageKinds = map[raftpb.MessageType]int{
	raftpb.MsgVote: 1, raftpb.MsgVoteResp: 2, raftpb.MsgPreVote: 3, raftpb.MsgPreVoteResp: 4,
	raftpb.MsgApp: 5, raftpb.MsgAppResp: 6, raftpb.MsgHeartbeat: 5, raftpb.MsgHeartbeatResp: 6,
	raftpb.MsgSnap: 7, raftpb.MsgTimeoutNow: 9, raftpb.MsgProp: 10, raftpb.MsgTransferLeader: 10,
	raftpb.MsgReadIndex: 10, raftpb.MsgReadIndexResp: 10}

const accepted, rejected = 1, 2

func (s *server) send(messages []raftpb.Message) {
	for _, m := range messages {
		data, err := m.Marshal()
		check(err)
		answer, text := accepted, ""
		if m.Reject {
			answer = rejected
		}
		if s.isRecorded {
			text = raft.DescribeMessage(m, func([]byte) string { return "" })
		}
		last, previous := extentOf(m)
		writeFrame('M', m.To, messageKinds[m.Type], answer, data, m.Term, last.Index, 0, text,
			last.Term, previous.Index, previous.Term, m.Commit)
		if m.Type == raftpb.MsgSnap { // it has left; if it is lost, the next append is rejected
			s.ReportSnapshot(m.To, raft.SnapshotFinish)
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
