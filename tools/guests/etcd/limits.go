// The limits in the library's Config, and a gauge for each of them.
//
// The gauges count only the entries' data, which is never more than the library counts.

package main

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// limits are in bytes, and have the values that go into raft.Config.
type limits struct {
	message, inflight, uncommitted, applying uint64
	inflightMessages                         int
}

func limitsOf(from *ww.Start) limits {
	const largeBatch = 64
	number := func(option string) uint64 {
		if from.Options[option] == "unlimited" {
			return math.MaxUint64
		}
		return must(strconv.ParseUint(from.Options[option], 10, 64))
	}
	fullMessage := from.Batch * smallestEntry // the library counts bytes, not entries
	l := limits{
		message:          fullMessage,
		inflight:         number("inflight-size") * fullMessage,
		uncommitted:      number("uncommitted-bytes"),
		applying:         number("applying-bytes"),
		inflightMessages: int(from.Inflight),
	}
	if from.Options["message-bytes"] == "boundary" {
		if from.Batch == 1 {
			l.message = 0
		} else if from.Batch >= largeBatch && l.inflight == 0 { // that must hold a whole message
			l.message = math.MaxUint64
		}
	}
	return l
}

func sizeOf(entries []entry) (size uint64) {
	for _, e := range entries {
		size += uint64(len(e.Data))
	}
	return size
}

// checkLimits must see each Ready before any of it takes effect.
func (s *server) checkLimits(ready *raft.Ready) {
	s.checkApplying(ready.CommittedEntries)
	// A server that has stepped down since it made these messages has forgotten its progress.
	if *s.inner.state != raft.StateLeader {
		return
	}
	term := get(s.node.BasicStatus().Term)
	if term == s.backlog.term {
		s.checkUncommitted(ready)
	}
	for _, m := range ready.Messages {
		if get(m.Term) == term && get(m.Type) == pb.MsgSnap {
			s.peers[get(m.To)].window = nil
		} else if get(m.Term) == term && get(m.Type) == pb.MsgApp && len(m.Entries) > 0 {
			s.checkAppend(m)
		}
	}
}

// checkApplying checks MaxCommittedSizePerReady. With AsyncStorageWrites, it also covers the
// entries of earlier Readys that aren't applied yet. A single entry may cross the limit.
func (s *server) checkApplying(committed []entry) {
	if len(committed) == 0 {
		return
	}
	limit := cmp.Or(s.limits.applying, s.limits.message)
	var size uint64
	if len(committed) > 1 {
		size = sizeOf(committed)
	}
	s.require(size <= limit, "CommittedEntries exceed MaxCommittedSizePerReady")
	if s.isAsync {
		for _, waiting := range s.batches {
			size += sizeOf(waiting.entries)
		}
		s.require(size <= limit, "unapplied entries exceed MaxCommittedSizePerReady")
	}
}

// sentAppend is a MsgApp with entries.
type sentAppend struct{ term, lastIndex, size uint64 }

// checkAppend checks MaxSizePerMsg, MaxInflightMsgs, and MaxInflightBytes. A leader that goes back
// in its log has given up on the appends in flight, so only consecutive ones count.
func (s *server) checkAppend(m message) {
	sent := sentAppend{get(m.Term), get(m.Index) + uint64(len(m.Entries)), sizeOf(m.Entries)}
	s.require(len(m.Entries) == 1 || sent.size <= s.limits.message,
		"a MsgApp exceeds MaxSizePerMsg")

	window, progress := s.peers[get(m.To)].window, s.inner.tracker.Progress[get(m.To)]
	isRestart := progress == nil ||
		len(window) > 0 && window[len(window)-1].lastIndex != get(m.Index)
	window = slices.DeleteFunc(window, func(earlier sentAppend) bool {
		return isRestart || earlier.term != sent.term || earlier.lastIndex <= progress.Match
	})
	var size uint64
	for _, earlier := range window {
		size += earlier.size
	}
	s.require(len(window) < s.limits.inflightMessages || !hasStrictWindow,
		"appends exceed MaxInflightMsgs")
	s.require(s.limits.inflight == 0 || size < s.limits.inflight, "appends exceed MaxInflightBytes")
	s.peers[get(m.To)].window = append(window, sent)
}

// backlog measures the entries that the leader of a term has appended, but not handed out.
type backlog struct{ term, size, largestEntry uint64 }

// startBacklog starts the gauge once a leader has applied its whole log. Until then, the library
// underestimates on purpose, because it subtracts entries of earlier terms that it never added.
// There is no gauge for batched proposals, because one proposal of any size is accepted.
func (s *server) startBacklog() {
	if s.limits.uncommitted != 0 && !s.batchesProposals && s.leads() &&
		s.backlog.term != s.disk.term && s.isAllApplied() {
		s.backlog = backlog{term: s.disk.term}
	}
}

// checkUncommitted checks MaxUncommittedEntriesSize, which a single entry may exceed.
func (s *server) checkUncommitted(ready *raft.Ready) {
	b := &s.backlog
	for _, e := range ready.Entries {
		b.largestEntry = max(b.largestEntry, uint64(len(e.Data)))
	}
	b.size += sizeOf(ready.Entries) - sizeOf(ready.CommittedEntries)
	s.require(b.size <= max(s.limits.uncommitted, b.largestEntry),
		"proposals exceed MaxUncommittedEntriesSize")
}
