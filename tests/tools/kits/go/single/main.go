// A cluster of one server, with its own state machine and a log that Whitewater sees.
//
// usage: single [forgetful]      With that, the operation `tidy` loses all keys.
package main

import (
	"os"
	"sync"

	"whitewater/sim"
	"whitewater/ww"
)

type server struct {
	*sim.Node
	lock   sync.Mutex
	last   uint64 // the index that is saved, committed, and applied
	values map[string]string
}

func main() {
	raft := ww.Raft{Name: "single", Requests: ww.Get | ww.Put, Operations: []string{"tidy"}}
	sim.MainWithState(sim.Adapter{Library: main, Raft: raft}, func(n *sim.Node) *server {
		s := &server{Node: n, values: map[string]string{}}
		for _, entry := range n.Entries {
			s.apply(entry)
		}
		s.Term++
		s.Save(ww.Save{Term: s.Term, VotedFor: s.ID})
		s.commit(ww.Entry{Term: s.Term, Kind: ww.Noop})
		return s
	})
}

func (s *server) commit(entry ww.Entry) {
	s.Save(ww.Save{FirstIndex: s.last + 1, Entries: []ww.Entry{entry}})
	s.apply(entry)
}

func (s *server) apply(entry ww.Entry) {
	if s.last++; entry.Kind == ww.Command {
		var put ww.Request
		sim.Decode(entry.Data, &put)
		s.values[put.Key] = put.Value
	}
}

func (s *server) Execute(request ww.Request) (ww.Result, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	if request.Kind == ww.Put {
		s.commit(ww.Entry{Term: s.Term, Data: sim.Encode(request)})
		return ww.Result{Index: s.last}, nil
	}
	value, exists := s.values[request.Key]
	return ww.Result{Value: value, NoMatch: !exists}, nil
}

func (s *server) Operate(name string, _ uint64) {
	if name == "tidy" && len(os.Args) > 1 {
		clear(s.values)
	}
}

func (s *server) Handle(uint64, ww.Message) (ww.Message, bool) { return ww.Message{}, false }

func (s *server) Status() ww.Status {
	return ww.Status{Role: ww.Leader, Leader: s.ID, Term: s.Term,
		CommitIndex: s.last, AppliedIndex: s.last}
}
