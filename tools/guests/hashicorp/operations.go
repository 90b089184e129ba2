// The calls that an application makes now and then. The swarm draws them, and a scenario can say
// `do back-up on n2`.

package main

import (
	"io"
	"strconv"

	"github.com/hashicorp/raft"

	"whitewater/sim"
)

// An operation gets a random number for its choices. Each may run on any server, in any role.
type operation struct {
	name    string
	perform func(s *server, random uint64)
}

var operations = append([]operation{
	{"step-down", func(s *server, _ uint64) { s.transferToAnybody() }},
	{"pass-barrier", func(s *server, _ uint64) { s.barrier() }},
	{"back-up", func(s *server, _ uint64) { s.backUp() }},
	{"apply-nothing", func(s *server, _ uint64) { s.Propose(nil) }},
	{"inspect", func(s *server, _ uint64) { s.inspect() }},
}, newerOperations...)

func operationNames() (names []string) {
	for _, operation := range operations {
		names = append(names, operation.name)
	}
	return names
}

func (s *server) Operate(name string, random uint64) {
	for _, operation := range operations {
		if operation.name == name {
			operation.perform(s, random)
		}
	}
}

// backUp takes a snapshot and reads it, as `consul snapshot save` does. The snapshot must have all
// that was applied before the call, unless a leader's snapshot has replaced the state meanwhile.
func (s *server) backUp() {
	applied, restores := s.machine.applied, s.machine.restores
	future := s.raft.Snapshot()
	if future.Error() != nil {
		return
	}
	meta, source, err := future.Open()
	if err != nil { // the store may fail, or have dropped this snapshot for later ones
		return
	}
	defer source.Close()
	data, err := io.ReadAll(source)
	if err != nil {
		return
	}
	var saved savedState
	sim.DecodeFromLibrary(data, &saved)
	s.requireAlways(saved.Index == meta.Index && int64(len(data)) == meta.Size,
		"a snapshot differs from its metadata")
	s.requireAlways(meta.Index >= applied || s.machine.restores != restores,
		"a new snapshot lacks an applied entry")
}

// inspect compares the library's getters with the private fields that the adapter otherwise reads.
// An application builds its reads on them. Old versions lack some, so it asks through interfaces.
func (s *server) inspect() {
	library := any(s.raft)
	if getter, ok := library.(interface{ CommitIndex() uint64 }); ok {
		s.compare("CommitIndex", commitIndexOf(s.raft), getter.CommitIndex)
	}
	if getter, ok := library.(interface{ CurrentTerm() uint64 }); ok {
		s.compare("CurrentTerm", termOf(s.raft), getter.CurrentTerm)
	}
	s.compare("AppliedIndex", lastAppliedOf(s.raft), s.raft.AppliedIndex)
	s.compare("the term in Stats", termOf(s.raft), s.statistic("term"))
	s.compare("the commit index in Stats", commitIndexOf(s.raft), s.statistic("commit_index"))
	if getter, ok := library.(interface {
		LeaderWithID() (raft.ServerAddress, raft.ServerID)
	}); ok {
		address, id := getter.LeaderWithID()
		s.requireAlways(idOf(address) == idOf(id), "LeaderWithID names two servers")
	}
}

// compare checks a getter, unless another goroutine changes the field during the call.
func (s *server) compare(name string, field *uint64, getter func() uint64) {
	before := *field
	returned := getter()
	s.requireAlways(returned == before || *field != before, name+" is wrong")
}

func (s *server) statistic(key string) func() uint64 {
	return func() uint64 { return must(strconv.ParseUint(s.raft.Stats()[key], 10, 64)) }
}
