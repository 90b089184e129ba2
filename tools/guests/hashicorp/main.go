// Connects hashicorp/raft to Whitewater. The library runs unchanged, with all its goroutines.
//
// This file starts a server and reads its status. The others implement what the library asks of an
// application: stores, a state machine, and a transport.
package main

import (
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

func main() {
	sim.Main(sim.Adapter{
		Raft: ww.Raft{Name: "hashicorp/raft", Version: version, FirstEntry: firstEntry,
			Supports: ww.SupportsReads | ww.SupportsSnapshots | ww.SupportsMembership |
				ww.SupportsLearners | ww.SupportsTransfer | ww.AlwaysCheckQuorum | preVote,
			Obeys: ww.ObeysBatch | ww.ObeysKeep,
			// The first values are what the library's own transport and stores do.
			Options: []ww.Option{{Name: "heartbeats", Values: "beside queued"},
				{Name: "pipeline", Values: "on off"}, {Name: "votes", Values: "two-writes atomic"}}},
		Library: raft.NewRaft,
		// The library has constants, such as its backoff, that only fit timeouts near the default.
		FixedElectionTimeout: raft.DefaultConfig().ElectionTimeout,
	}, start)
}

type server struct {
	*sim.Node
	raft      *raft.Raft
	private   private
	stable    *stableStore
	log       *logStore
	snapshots *snapshotStore
	machine   *machine
	*transport

	isChanging bool // its members

	// Status is called after each turn of a goroutine, so it keeps its lists.
	servers []raft.Server
	members []ww.Member // the same ones
	matches []uint64    // one for each
}

func start(n *sim.Node) *server {
	s := &server{Node: n, stable: newStableStore(n), snapshots: newSnapshotStore(n),
		transport: newTransport(n)}
	s.log, s.machine = newLogStore(n, s.snapshots), &machine{node: n, snapshots: s.snapshots}
	config := raft.DefaultConfig()
	config.LocalID, config.Logger = raft.ServerID(nameOf(n.ID)), hclog.NewNullLogger()
	if n.IsRecorded {
		config.Logger = hclog.New(&hclog.LoggerOptions{Output: n, Level: hclog.Info, TimeFormat: " "})
	}
	config.LeaderLeaseTimeout = config.HeartbeatTimeout // a round trip may take half of that
	config.CommitTimeout = n.HeartbeatInterval / 2      // the library waits up to twice as long
	config.MaxAppendEntries, config.TrailingLogs = int(min(n.Batch, 1024)), n.Keep
	config.SnapshotInterval = 1000 * time.Hour // Compact says when
	config.ShutdownOnRemove = false
	configure(config, n)
	var err error
	s.raft, err = raft.NewRaft(config, s.machine, s.log, s.stable, s.snapshots, s.transport)
	if err != nil {
		panic(err)
	}
	s.private, s.machine.hasStarted = privateOf(s.raft), true
	return s
}

func (s *server) Status() ww.Status {
	s.followMembers()
	status := ww.Status{Role: ww.Follower, Term: *s.private.term, Leader: idOf(*s.private.leader),
		// The library doesn't raise its commit index for a snapshot.
		CommitIndex: max(*s.private.commitIndex, s.machine.applied),
		Members:     s.members, MembersIndex: *s.private.membersIndex}
	switch state := s.raft.State(); {
	case state == raft.Leader:
		status.Role, status.MatchIndex = ww.Leader, s.matchIndexes()
		return status
	case state == raft.Candidate && s.stable.voteIn(status.Term) == s.ID:
		status.Role = ww.Candidate
	case state == raft.Candidate:
		status.Role = ww.PreCandidate
	case slices.Contains(status.Members, ww.Member{ID: s.ID}):
		status.Role = ww.Learner
	}
	clear(s.matches)
	return status
}

// followMembers relies on the library making a new list for each change.
func (s *server) followMembers() {
	servers := s.private.members.Servers
	if len(servers) == len(s.servers) && (len(servers) == 0 || &servers[0] == &s.servers[0]) {
		return
	}
	known := map[uint64]uint64{}
	for i, member := range s.members {
		known[member.ID] = s.matches[i]
	}
	s.servers, s.members, s.matches = servers, membersOf(*s.private.members), nil
	for _, member := range s.members {
		s.matches = append(s.matches, known[member.ID])
	}
}

// matchIndexes remembers those of demoted voters, because the library has none for learners.
func (s *server) matchIndexes() []uint64 {
	ofVoters := s.private.matches()
	for i, each := range s.servers {
		s.matches[i] = max(s.matches[i], ofVoters[each.ID])
	}
	return s.matches
}

// nameOf returns both the ID and the address that the library has for a server.
func nameOf(id uint64) string { return strconv.Itoa(int(id)) }

// idOf returns 0 for an empty name.
func idOf[Name ~string | ~[]byte](name Name) (id uint64) {
	for _, digit := range []byte(name) {
		id = id*10 + uint64(digit-'0')
	}
	return id
}
