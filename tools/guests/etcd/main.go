// Connects etcd's raft to Whitewater, with package ww of the module in ../go.
//
// The library leaves the disk, the network, and the state machine to its user, and allows several
// ways to drive them. options.go lists those. This file passes the events to the library, and
// ready.go does the work that it returns.
package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"time"

	"go.etcd.io/raft/v3"

	"whitewater/ww"
)

// Whitewater numbers its servers from 1 to maxID.
const maxID = 63

type server struct {
	*ww.Harness
	settings
	node   node
	raw    *raft.RawNode // the node itself, or the one inside a Node
	inner  innerState
	random *rand.ChaCha8
	disk   *disk

	now, nextTick, alarm time.Duration
	eachTickUntil        time.Duration // before then, each tick is an event
	peers                [maxID + 1]peer
	lateReports          []lateReport // the earliest is first
	encoded              []byte       // the latest message, whose memory the next one uses

	ready         raft.Ready    // the latest one, which Advance needs before version 3.6
	awaitsAdvance bool          // the library returns no Ready until the previous one is done
	batches       []batch       // that wait for the state machine
	busyUntil     time.Duration // before then, the loop around Ready does nothing
	earlyUntil    time.Duration // before then, Advance may overtake a change of members
	proposals     proposals
	members       confState     // as applied
	nextLeave     time.Duration // the earliest time to propose the end of a joint configuration
	status        ww.Status
	soft          raft.SoftState // of the latest Ready
	retries       []retry        // the earliest is first

	hasUnreportedWin bool // the library has won an election since the latest Ready
	owesSnapshot     bool // the latest snapshot has failed

	limits     limits
	backlog    backlog
	handedOut  uint64 // the index of the last committed entry or snapshot in a Ready
	idleReadys int    // since the latest event, durable write, or committed entry
	hasFailed  bool
}

func main() {
	if err := checkPrivateFields(); err != nil {
		fmt.Fprintf(os.Stderr, "%v; adapt private.go after 'whitewater init --own-adapter'\n", err)
		os.Exit(2)
	}
	debug.SetGCPercent(400) // the library allocates much and keeps little
	ww.Serve(ww.Raft{
		Name:    "etcd raft",
		Version: ww.VersionOf("go.etcd.io/raft/v3"),
		Supports: ww.SupportsReads | ww.SupportsFollowerReads | ww.SupportsPreVote |
			ww.SupportsCheckQuorum | ww.SupportsSnapshots | ww.SupportsTransfer |
			ww.SupportsMembership | ww.SupportsLearners | ww.SupportsJointConsensus |
			ww.AppliesMembers | ww.PlannedChanges | ww.SupportsLateApplying | ww.LimitsBytes |
			ww.RetriesSoon,
		Needs:      ww.NeedsNewIDs | ww.NeedsRetirement | ww.NeedsOneLog,
		Obeys:      ww.ObeysBatch | ww.ObeysInflight | ww.ObeysKeep,
		Options:    options,
		Operations: operationNames(),
	}, start)
}

func start(harness *ww.Harness, from *ww.Start) ww.Server {
	var seed [32]byte
	binary.LittleEndian.PutUint64(seed[:], from.Seed)
	s := &server{Harness: harness, settings: settingsOf(from), random: rand.NewChaCha8(seed)}
	s.beginEvent(from.Now)
	s.nextTick = from.Now + s.tickInterval
	s.disk = load(harness, from)
	s.status.AppliedIndex = from.Snapshot.Index
	s.checkInitialMembers()
	s.setMembers(s.disk.initialMembers, 0)

	s.limits = limitsOf(from)
	config := configOf(from, s.limits)
	config.Storage = s.disk
	config.Logger = s.logger()
	s.handedOut = max(config.Applied, must(s.disk.FirstIndex())-1)
	s.startNode(config)
	s.work()
	s.setAlarm()
	return s
}

// beginEvent sets the time, and the source from which the library draws its election timeouts.
func (s *server) beginEvent(now time.Duration) {
	s.now, s.idleReadys = now, 0
	cryptorand.Reader = s.random
}

func (s *server) Step(e ww.Event) {
	if s.gathersEvents && e.Kind != ww.Tick {
		s.gatherEventsFrom(e.Now)
	}
	s.beginEvent(e.Now)
	s.catchUp()
	switch e.Kind {
	case ww.Tick:
		s.wakeUp()
	case ww.Received:
		s.receive(e.Peer, e.Data)
	case ww.Saved:
		s.disk.durable = e.ID
	case ww.Propose:
		s.propose(e.ID, e.Data)
	case ww.Read:
		s.read(e.ID)
	case ww.ChangeStep:
		s.changeMembers(e.Changes())
	case ww.TransferLeadership:
		s.node.TransferLeader(e.Peer)
	case ww.SnapshotTaken:
		s.compact(e.ID, e.Data)
	case ww.Operation:
		s.operate(string(e.Data), e.ID)
	}
	if s.callsNeedlessly && e.Kind != ww.Tick && e.Kind != ww.Received && e.Kind != ww.Saved {
		s.callNeedlessly()
	}
	s.work()
	s.noteVictory()
	s.startBacklog()
	if e.Kind == ww.Tick && !s.isAheadOfReady() {
		s.checkAnnounced()
	}
	s.setAlarm()
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
