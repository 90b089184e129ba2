// A whole adapter, for the reference documentation.

package sim_test

import (
	"sync"

	"whitewater/sim"
	"whitewater/ww"
)

// solo is a Raft for a cluster of one server, which leads from its start.
type solo struct {
	node              *sim.Node
	lock              sync.Mutex
	term, commitIndex uint64
}

func startSolo(n *sim.Node) *solo {
	s := &solo{node: n, term: n.Term + 1}
	last := uint64(len(n.Entries))
	n.Save(ww.Save{Term: s.term, VotedFor: n.ID,
		FirstIndex: last + 1, Entries: []ww.Entry{{Term: s.term, Kind: ww.Noop}}})
	s.commitIndex = last + 1
	for i, entry := range n.Entries {
		if entry.Kind == ww.Command {
			n.Apply(uint64(i+1), entry.Data)
		}
	}
	return s
}

func (s *solo) Propose(command []byte) (isRefused bool) {
	s.lock.Lock()
	defer s.lock.Unlock()
	entry := ww.Entry{Term: s.term, Data: command}
	s.node.Save(ww.Save{FirstIndex: s.commitIndex + 1, Entries: []ww.Entry{entry}})
	s.commitIndex++
	s.node.Apply(s.commitIndex, command)
	return false
}

func (s *solo) Handle(uint64, ww.Message) (ww.Message, bool) { return ww.Message{}, false }

func (s *solo) Status() ww.Status {
	return ww.Status{Role: ww.Leader, Leader: s.node.ID, Term: s.term, CommitIndex: s.commitIndex}
}

// This is the function main of an adapter. guests/goroutines has one for a whole cluster.
func ExampleMain() {
	sim.Main(sim.Adapter{Library: startSolo, Raft: ww.Raft{Name: "solo"}}, startSolo)
}
