// Drives the library's Node, which has a goroutine, in the same repeatable way as a RawNode.

package main

import (
	"context"
	"runtime"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// node has the methods of raft.RawNode that the adapter calls.
type node interface {
	Tick()
	Step(message) error
	Propose([]byte) error
	ProposeConfChange(pb.ConfChangeI) error
	ApplyConfChange(pb.ConfChangeI) *pb.ConfState
	ReadIndex([]byte)
	Campaign() error
	TransferLeader(uint64)
	ReportUnreachable(uint64)
	ReportSnapshot(uint64, raft.SnapshotStatus)
	BasicStatus() raft.BasicStatus
	Status() raft.Status
	HasReady() bool
	Ready() raft.Ready
	Advance(raft.Ready)
}

func (s *server) startNode(config *raft.Config) {
	if s.usesGoroutine {
		running := raft.RestartNode(config)
		n := &steppedNode{node: running, raw: rawNodeOf(running), ticks: ticksOf(running), id: config.ID}
		n.wait()
		s.node, s.raw, s.inner = n, n.raw, innerStateOf(n.raw)
		n.inner = s.inner
		return
	}
	raw := must(raft.NewRawNode(config))
	s.node, s.raw, s.inner = raw, raw, innerStateOf(raw)
}

// Crash stops the goroutine of the library's Node. A RawNode has none.
func (s *server) Crash() {
	if n, ok := s.node.(*steppedNode); ok {
		n.node.Stop()
	}
}

// steppedNode makes one call of a Node at a time, and waits until the goroutine has handled it.
// So the goroutine's select never has two cases to choose from, and Go's scheduler decides nothing.
type steppedNode struct {
	node  raft.Node
	raw   *raft.RawNode // the RawNode inside node, which the adapter reads between two calls
	inner innerState
	ticks chan struct{}
	id    uint64
}

// wait returns once the Node's goroutine has handled all earlier calls. It sends a report about
// nobody, which the goroutine takes only between two calls, and then drops. Status would do, too,
// but it copies the members and their progress.
func (n *steppedNode) wait() { n.node.ReportUnreachable(raft.None) }

// takesProposals returns false if a proposal could block: without a leader, or after the server's
// removal. A real caller would give up after a timeout.
func (n *steppedNode) takesProposals() bool {
	return *n.inner.lead != raft.None && n.inner.tracker.Progress[n.id] != nil
}

func (n *steppedNode) Tick() {
	defer n.wait()
	n.node.Tick()
	for len(n.ticks) > 0 { // only this channel has a buffer, so wait could overtake a tick
		runtime.Gosched()
	}
}

// countIdleTick delivers a tick that should only increase a counter. Most calls are such ticks, so
// they bypass the goroutine, which only has to look if there is work for it to announce.
func (n *steppedNode) countIdleTick() {
	n.raw.Tick()
	if n.raw.HasReady() {
		n.wait()
	}
}

func (n *steppedNode) Step(m message) error {
	if get(m.Type) == pb.MsgProp && !n.takesProposals() {
		return raft.ErrProposalDropped
	}
	defer n.wait()
	return n.node.Step(context.Background(), m)
}

func (n *steppedNode) Propose(command []byte) error {
	if !n.takesProposals() {
		return raft.ErrProposalDropped
	}
	defer n.wait()
	return n.node.Propose(context.Background(), command)
}

func (n *steppedNode) ProposeConfChange(change pb.ConfChangeI) error {
	if !n.takesProposals() {
		return raft.ErrProposalDropped
	}
	defer n.wait()
	return n.node.ProposeConfChange(context.Background(), change)
}

func (n *steppedNode) ApplyConfChange(change pb.ConfChangeI) *pb.ConfState {
	defer n.wait()
	return n.node.ApplyConfChange(change)
}

func (n *steppedNode) ReadIndex(request []byte) {
	defer n.wait()
	check(n.node.ReadIndex(context.Background(), request))
}

func (n *steppedNode) Campaign() error {
	defer n.wait()
	return n.node.Campaign(context.Background())
}

func (n *steppedNode) TransferLeader(to uint64) {
	defer n.wait()
	n.node.TransferLeadership(context.Background(), *n.inner.lead, to)
}

func (n *steppedNode) ReportUnreachable(id uint64) {
	defer n.wait()
	n.node.ReportUnreachable(id)
}

func (n *steppedNode) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	defer n.wait()
	n.node.ReportSnapshot(id, status)
}

func (n *steppedNode) BasicStatus() raft.BasicStatus { return n.raw.BasicStatus() }

func (n *steppedNode) Status() raft.Status { return n.node.Status() }

// HasReady asks the RawNode. Polling the Ready channel wouldn't be repeatable, because the
// goroutine may not have reached its select yet.
func (n *steppedNode) HasReady() bool { return n.raw.HasReady() }

func (n *steppedNode) Ready() raft.Ready {
	defer n.wait()
	return <-n.node.Ready()
}

func (n *steppedNode) Advance(raft.Ready) {
	defer n.wait()
	n.node.Advance()
}
