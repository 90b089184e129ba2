// Connects hashicorp/raft to Whitewater. The library runs unchanged, with all its goroutines.
//
// This file starts a server. Most others implement what the library asks of an
// application: stores, a state machine, and a transport.
package main

import (
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

func main() {
	if len(fieldErrors) > 0 {
		fmt.Fprintf(os.Stderr,
			"in hashicorp/raft %s, %s; adapt version.go after 'whitewater init --own-adapter'\n",
			version, strings.Join(fieldErrors, ", and "))
		os.Exit(2)
	}
	debug.SetGCPercent(400) // the library allocates for each message, and keeps little
	sim.Main(sim.Adapter{
		Raft: ww.Raft{
			Name:    "hashicorp/raft",
			Version: version,
			Supports: ww.SupportsReads | ww.SupportsSnapshots | ww.SupportsTransfer |
				ww.SupportsMembership | ww.SupportsLearners | ww.PlannedChanges |
				ww.SupportsLateApplying | ww.AlwaysCheckQuorum | ww.LearnersNeverStand | preVote |
				ww.SupportsFiles | ww.SupportsShutdown | ww.Retransmits | ww.RetriesSoon |
				ww.SupportsForcedCluster,
			Obeys:       ww.ObeysBatch | ww.ObeysKeep,
			Options:     allOptions(),
			Operations:  operationNames(),
			FilesOption: storeOption.Name,
			FirstEntry:  firstEntry,
		},
		Library: raft.NewRaft,
		Stores:  storeCode,
		// The library has constants, such as its backoff, that only fit timeouts near the default.
		FixedElectionTimeout: raft.DefaultConfig().ElectionTimeout,
	}, start)
}

type server struct {
	*sim.Node
	transport *transport
	raft      *raft.Raft
	stable    *stableStore
	log       *logStore
	snapshots *snapshotStore
	files     store // the real store; nil with the option `store save`
	machine   *machine
	roster    roster
	promises  promises
	traffic   traffic
	listeners listeners

	barrierTerm uint64 // the last term in which this server, as leader, completed a Barrier
	isStopping  bool
	isChanging  bool // a change of members without a prevIndex is open
}

// start builds the stores, the transport, and the state machine that the options choose, and starts
// the library on them.
func start(n *sim.Node) *server {
	mixesVersions = n.MixesVersions
	faults := &storeErrors{}
	s := &server{Node: n, traffic: newTraffic()}
	s.noteProposer()
	s.transport = newTransport(s)
	s.stable = newStableStore(n, faults)
	s.snapshots = newSnapshotStore(n, faults)
	s.log = newLogStore(n, faults, s.snapshots)
	s.machine = newMachine(s)

	config := newConfig(n)
	hasSlowListeners := n.Options["listeners"] == "slow"
	if n.Options["barrier"] == "on" || n.Options["promises"] == "checked" || hasSlowListeners {
		leadership := make(chan bool, 1)
		config.NotifyCh = leadership
		go s.followLeadership(leadership)
	}
	var log raft.LogStore = s.log
	var stable raft.StableStore = s.stable
	var snapshots raft.SnapshotStore = s.snapshots
	if n.HasFiles() {
		log, stable, snapshots = s.openFiles()
	}
	if n.Options["log-cache"] == "on" {
		log = must(raft.NewLogCache(512, log))
	}
	if n.ForcesCluster {
		s.forceCluster(config, log, stable, snapshots)
	}
	var fsm raft.FSM = s.machine
	if n.Options["batching-fsm"] == "on" {
		fsm = batchingMachine{s.machine}
	}
	if config.NoSnapshotRestoreOnStart {
		s.machine.applied = n.Snapshot.Index // Whitewater has restored it
	}
	checkRestored := s.restoreCommittedLogs(config, log)
	s.raft = must(raft.NewRaft(config, fsm, log, stable, snapshots, s.transport))
	checkRestored()
	s.followRole()

	if n.Options["store-errors"] == "on" {
		faults.begin() // inject store errors only after NewRaft, which gives up at one
	}
	s.beginReadFaults()
	if hasSlowListeners {
		s.observeSlowly()
	}
	if config.ShutdownOnRemove {
		s.leaveAfterShutdown()
	}
	// A newcomer to a forced cluster has an empty disk, which 1.3.0 would rightly bootstrap.
	if n.Options["bootstrap"] == "always" && s.stable.term != 0 {
		go s.bootstrapAgain()
	}
	if n.Options["promises"] == "checked" {
		s.checkPromises()
	}
	s.startNewerFeatures()
	return s
}

// nameOf returns the ID that the library has for a server.
func nameOf(id uint64) string { return strconv.Itoa(int(id)) }

// addressOf returns a server's address. It differs from the ID, so that a bug that confuses the two
// shows.
func addressOf(id uint64) string { return nameOf(id) + ".host" }

// idOf returns Whitewater's ID for the library's ID or address of a server, or 0 if that is empty.
func idOf[Name ~string | ~[]byte](name Name) (id uint64) {
	for i := 0; i < len(name) && name[i] != '.'; i++ {
		id = id*10 + uint64(name[i]-'0')
	}
	return id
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
