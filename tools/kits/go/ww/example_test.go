// A whole adapter, for the reference documentation.

package ww_test

import "whitewater/ww"

// solo is a Raft for a cluster of one server, which leads from its start.
type solo struct {
	harness             *ww.Harness
	id, term, lastIndex uint64
}

func startSolo(harness *ww.Harness, from *ww.Start) ww.Server {
	s := &solo{harness, from.ID, from.Term + 1, uint64(len(from.Entries))}
	s.append(ww.Entry{Term: s.term, Kind: ww.Noop})
	for i, entry := range from.Entries {
		if entry.Kind == ww.Command {
			harness.Apply(uint64(i+1), entry.Data)
		}
	}
	return s
}

// append gives its save no ID, so the later actions wait until the entry is on disk.
func (s *solo) append(entry ww.Entry) {
	s.lastIndex++
	s.harness.Save(ww.Save{Term: s.term, VotedFor: s.id,
		FirstIndex: s.lastIndex, Entries: []ww.Entry{entry}})
}

func (s *solo) Step(event ww.Event) {
	if event.Kind == ww.Propose {
		s.append(ww.Entry{Term: s.term, Data: event.Data})
		s.harness.Apply(s.lastIndex, event.Data)
	}
}

func (s *solo) Status() ww.Status {
	return ww.Status{Role: ww.Leader, Leader: s.id, Term: s.term, CommitIndex: s.lastIndex}
}

// This is the function main of an adapter. guests/etcd has one for a whole cluster.
func ExampleServe() {
	ww.Serve(ww.Raft{Name: "solo"}, startSolo)
}
