// This test shows that etcd's raft can lose an acknowledged write with AsyncStorageWrites.
// A candidate requests votes before its term and its log are on disk. After a crash, it campaigns
// in the same term with a shorter log, and counts a vote that was granted for the longer one.
//
// The file needs no other. Run it with `go test lost_write_test.go`.
package proof

import (
	"io"
	"log"
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func TestAcknowledgedWriteSurvivesCrashOfCandidate(t *testing.T) {
	c := &asyncCluster{t: t}
	n1, n2, n3 := c.add(1), c.add(2), c.add(3)
	c.must(n1.Campaign())
	c.settle()

	// n1 and n2 save a write, and n1 acknowledges it. n3 has it only in memory. Then n1 crashes.
	n3.isDiskStalled = true
	c.must(n1.Propose([]byte("first")))
	c.runUntil("n1 applies the write", func() bool { return slices.Contains(n1.applied, "first") })
	c.crash(n1)

	// n3 campaigns. If it requests a vote, n2 grants it, but the reply is slow.
	n2.isLinkSlow = true
	c.must(n3.Campaign())
	c.settle()

	// n3 loses all that it hasn't saved, and campaigns again. Then n2's reply arrives.
	c.crash(n3)
	c.start(n3)
	c.must(n3.Campaign())
	c.settle()
	n2.isLinkSlow = false
	c.settle()

	// Either server may lead now. A second write shows what precedes it in the log.
	c.runUntil("n2 or n3 leads", func() bool {
		n2.Tick()
		n3.Tick()
		return n2.BasicStatus().RaftState == raft.StateLeader ||
			n3.BasicStatus().RaftState == raft.StateLeader
	})
	c.settle()
	c.must(n2.Propose([]byte("second")))
	c.runUntil("n2 and n3 apply the second write", func() bool {
		return slices.Contains(n2.applied, "second") && slices.Contains(n3.applied, "second")
	})
	if !slices.Contains(n2.applied, "first") || !slices.Contains(n3.applied, "first") {
		t.Fatalf(`lost write: "first" was acknowledged, but n2 applied %q, and n3 %q`,
			n2.applied, n3.applied)
	}
}

type asyncServer struct {
	*raft.RawNode // nil after a crash
	id            uint64
	disk          *raft.MemoryStorage
	applied       []string
	toAppend      []*pb.Message // the queue of the append thread
	outbox        []*pb.Message // sent, but not yet delivered
	isDiskStalled bool          // toAppend waits
	isLinkSlow    bool          // outbox waits
}

type asyncCluster struct {
	t       *testing.T
	servers []*asyncServer
}

func (c *asyncCluster) add(id uint64) *asyncServer {
	s := &asyncServer{id: id, disk: raft.NewMemoryStorage()}
	c.must(s.disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
		Index: new(uint64(1)), ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}},
	}}))
	c.start(s)
	c.servers = append(c.servers, s)
	return s
}

func (c *asyncCluster) start(s *asyncServer) {
	var err error
	s.RawNode, err = raft.NewRawNode(&raft.Config{
		ID: s.id, Storage: s.disk, AsyncStorageWrites: true,
		ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 4096, MaxInflightMsgs: 256,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	c.must(err)
}

// crash keeps only the disk.
func (c *asyncCluster) crash(s *asyncServer) { *s = asyncServer{id: s.id, disk: s.disk} }

// work follows "Usage with Asynchronous Storage Writes" in the library's documentation.
func (c *asyncCluster) work(s *asyncServer) {
	for s.HasReady() {
		for _, m := range s.Ready().Messages {
			switch m.GetTo() {
			case raft.LocalAppendThread:
				s.toAppend = append(s.toAppend, m)
			case raft.LocalApplyThread:
				for _, entry := range m.Entries {
					if len(entry.Data) > 0 {
						s.applied = append(s.applied, string(entry.Data))
					}
				}
				s.outbox = append(s.outbox, m.Responses...)
			default:
				s.outbox = append(s.outbox, m)
			}
		}
	}
	for ; len(s.toAppend) > 0 && !s.isDiskStalled; s.toAppend = s.toAppend[1:] {
		m := s.toAppend[0]
		c.must(s.disk.Append(m.Entries))
		state := &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}
		if !raft.IsEmptyHardState(state) {
			c.must(s.disk.SetHardState(state))
		}
		s.outbox = append(s.outbox, m.Responses...)
	}
}

// round delivers the messages in the order in which they were sent. Then each server works.
func (c *asyncCluster) round() {
	for _, s := range c.servers {
		for ; len(s.outbox) > 0 && !s.isLinkSlow; s.outbox = s.outbox[1:] {
			if to := c.servers[s.outbox[0].GetTo()-1]; to.RawNode != nil {
				c.must(to.Step(s.outbox[0]))
			}
		}
	}
	for _, s := range c.servers {
		if s.RawNode != nil {
			c.work(s)
		}
	}
}

// settle runs more rounds than any exchange of messages takes. No clock ticks.
func (c *asyncCluster) settle() {
	for range 100 {
		c.round()
	}
}

func (c *asyncCluster) runUntil(goal string, isReached func() bool) {
	c.t.Helper()
	for rounds := 0; !isReached(); rounds++ {
		if rounds == 10000 {
			c.t.Fatalf("setup: waited in vain until %s", goal)
		}
		c.round()
	}
}

func (c *asyncCluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatalf("setup: %v", err)
	}
}
