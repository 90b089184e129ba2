// This test shows that a removed leader of etcd's raft serves a stale read with ReadOnlySafe.
// If only one voter is left, a leader answers ReadIndex at once, even if it isn't that voter.
//
// StepDownOnRemoval and CheckQuorum are off, which is the default, and the application doesn't stop
// the removed server. The file needs no other. Run it with `go test stale_read_test.go`.
package proof

import (
	"io"
	"log"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

func TestReadIndexAtRemovedLeaderSeesAcknowledgedWrite(t *testing.T) {
	c := &cluster{t: t}
	n1, n2 := c.add(1), c.add(2)
	c.must(n1.Campaign())
	c.settle()
	c.write(n1, "1")
	if value, _ := c.read(n1, "first read"); value != "1" {
		t.Fatalf("setup: the first read returned %q", value)
	}

	// n1 removes itself, and is then cut off.
	c.must(n1.ProposeConfChange(
		&pb.ConfChange{Type: pb.ConfChangeRemoveNode.Enum(), NodeId: new(uint64(1))}))
	c.settle()
	c.isPartitioned = true

	// n2 is the only voter, so it elects itself. It acknowledges a write.
	c.must(n2.Campaign())
	c.settle()
	c.write(n2, "2")

	// n1 need not answer, but it must not return the old value.
	if value, isAnswered := c.read(n1, "second read"); isAnswered && value != "2" {
		t.Fatalf(`stale read: got %q after ReadIndex, but "2" was acknowledged`, value)
	}
}

type server struct {
	*raft.RawNode
	disk    *raft.MemoryStorage
	value   string // the state machine
	applied uint64
	reads   []raft.ReadState
}

type cluster struct {
	t             *testing.T
	servers       []*server
	isPartitioned bool
}

func (c *cluster) add(id uint64) *server {
	disk := raft.NewMemoryStorage()
	c.must(disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{
		Index: new(uint64(1)), ConfState: &pb.ConfState{Voters: []uint64{1, 2}},
	}}))
	node, err := raft.NewRawNode(&raft.Config{
		ID: id, Storage: disk, ReadOnlyOption: raft.ReadOnlySafe,
		ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 4096, MaxInflightMsgs: 256,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	c.must(err)
	s := &server{RawNode: node, disk: disk}
	c.servers = append(c.servers, s)
	return s
}

// write returns when the leader has applied the value, and so may acknowledge it.
func (c *cluster) write(leader *server, value string) {
	c.must(leader.Propose([]byte(value)))
	c.settle()
	if leader.value != value {
		c.t.Fatalf("setup: the write of %q wasn't applied", value)
	}
}

// read answers only if the library has confirmed the read, and the server has applied its index.
func (c *cluster) read(s *server, id string) (value string, isAnswered bool) {
	s.ReadIndex([]byte(id))
	c.settle()
	for _, read := range s.reads {
		if string(read.RequestCtx) == id && s.applied >= read.Index {
			return s.value, true
		}
	}
	return "", false
}

// settle runs more rounds than any exchange of messages takes. No clock ticks.
func (c *cluster) settle() {
	for range 100 {
		for _, s := range c.servers {
			if s.HasReady() {
				c.handleReady(s)
			}
		}
	}
}

// handleReady follows "Usage" in the library's documentation.
func (c *cluster) handleReady(s *server) {
	ready := s.Ready()
	c.must(s.disk.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		c.must(s.disk.SetHardState(ready.HardState))
	}
	for _, m := range ready.Messages {
		if c.isPartitioned {
			continue
		}
		// The library refuses replies from a server that it has removed.
		if err := c.servers[m.GetTo()-1].Step(m); err != raft.ErrStepPeerNotFound {
			c.must(err)
		}
	}
	for _, entry := range ready.CommittedEntries {
		if entry.GetType() == pb.EntryConfChange {
			change := &pb.ConfChange{}
			c.must(proto.Unmarshal(entry.Data, change))
			s.ApplyConfChange(change)
		} else if len(entry.Data) > 0 {
			s.value = string(entry.Data)
		}
		s.applied = entry.GetIndex()
	}
	s.reads = append(s.reads, ready.ReadStates...)
	s.Advance(ready)
}

func (c *cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatalf("setup: %v", err)
	}
}
