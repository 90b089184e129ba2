// The switches of the library, and the ways in which applications use it.

package main

import (
	"slices"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

// The first value of each option is what DefaultConfig, NetworkTransport, and BoltDB do. Durations
// are on the library's clock, where the scenario's shortest election timeout takes 1s.
var options = []ww.Option{
	// Whether the transport's goroutine handles heartbeats, or queues them for the main goroutine.
	{Name: "heartbeats", Values: "beside queued"},
	// Whether MaxRPCsInFlight is the default, 1, or 130.
	{Name: "pipeline", Values: "on off deep"},
	// The term and the candidate of a vote are saved apart, or together.
	{Name: "votes", Values: "two-writes atomic"},
	// How long the transport waits for a reply. The library has no default, and 10s is usual.
	{Name: "timeout", Values: "10s 1s"},
	// Whether a lost message is retransmitted only while its sender keeps its term and role, or
	// always, as TCP would do.
	{Name: "resends", Values: "same-role always"},
	// Whether a connection sometimes breaks during a call, which may truncate a snapshot.
	{Name: "connections", Values: "steady breaking"},
	// Whether a write to a connection, or a read of a snapshot from one, sometimes blocks.
	{Name: "sends", Values: "prompt late"},
	// How long a leader stays in office without hearing from a quorum (Config.LeaderLeaseTimeout).
	{Name: "lease", Values: "500ms 1s"},
	// CommitTimeout is the default, or follows the scenario's interval of heartbeats.
	{Name: "commit-timeout", Values: "50ms heartbeat"},
	// The library also takes snapshots that nobody asks for: as by default, or every few entries.
	{Name: "own-snapshots", Values: "rare frequent"},
	// Whether the state machine refuses a snapshot while a later one is saved, or takes it anyway,
	// and is sometimes slow to write it.
	{Name: "fsm-snapshots", Values: "guarded overlapping"},
	// Whether the process ends right after Shutdown, or lives on and checks the library.
	{Name: "exit", Values: "prompt late"},
	// Whether a change of members names the configuration from which it was planned.
	{Name: "prev-index", Values: "given omitted"},
	// Whether some commands come with barriers, so that one batch holds both.
	{Name: "batches", Values: "commands mixed"},
	// Whether a leader shuts down once it is removed (Config.ShutdownOnRemove).
	{Name: "shutdown-on-remove", Values: "on off"},
	// Whether a raft.LogCache is in front of the log store.
	{Name: "log-cache", Values: "off on"},
	// Whether the state machine is a raft.BatchingFSM.
	{Name: "batching-fsm", Values: "off on"},
	// A command goes to Apply on a leader, or to ApplyLog on any server, with Extensions and a
	// timeout.
	{Name: "proposals", Values: "guarded direct"},
	// Whether the library restores the snapshot at a start, or the state machine is durable, as
	// Vault's is (Config.NoSnapshotRestoreOnStart). With real stores, it always restores.
	{Name: "restore-on-start", Values: "on off"},
	// Whether a new leader waits for a Barrier before it serves reads.
	{Name: "barrier", Values: "off on"},
	// A leader that is to lose its vote first lets the library choose a successor.
	{Name: "handover", Values: "off on"},
	// BootstrapCluster is called before the first start, or also after each start.
	{Name: "bootstrap", Values: "once always"},
	// A server that joins later has the first entry already, or an empty log. With real stores, it
	// always has that entry.
	{Name: "joiners", Values: "bootstrapped empty"},
	// Whether a learner is promoted only once it has caught up.
	{Name: "autopilot", Values: "off on"},
	// Whether the adapter makes calls that must fail, and checks the API's results (promises.go).
	{Name: "promises", Values: "trusted checked"},
	// Whether the adapter's own stores (`store save`) sometimes return an error. Real stores get
	// their errors from the simulated disk.
	{Name: "store-errors", Values: "off on"},
	// Whether a read from the adapter's own log store sometimes blocks.
	{Name: "log-reads", Values: "prompt slow"},
	// Whether such a read sometimes returns an error.
	{Name: "read-errors", Values: "off on"},
	// Whether the receivers of LeaderCh, NotifyCh, and a blocking Observer are slow.
	{Name: "listeners", Values: "prompt slow"},
	// Whether the application calls Shutdown at once, or when its state machine is next at work.
	{Name: "shutdown", Values: "prompt busy"},
}

// The stores are the adapter's own, or real ones that write files, beside a FileSnapshotStore.
var storeOption = ww.Option{Name: "store", Values: storeNames}

func allOptions() []ww.Option {
	return slices.Concat(options, newerOptions, committedLogsOptions(), []ww.Option{storeOption})
}

// newConfig returns the library's default configuration, changed by the scenario's settings and
// options.
func newConfig(n *sim.Node) *raft.Config {
	const largestBatch = 1024 // the largest MaxAppendEntries that the library accepts
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(nameOf(n.ID))
	config.Logger = newLogger(n)
	config.MaxAppendEntries = int(min(n.Batch, largestBatch))
	config.TrailingLogs = n.Keep
	config.LeaderLeaseTimeout = must(time.ParseDuration(n.Options["lease"]))
	config.ShutdownOnRemove = n.Options["shutdown-on-remove"] == "on"
	// A real store may fail to list the newest snapshot, whose state Whitewater has restored.
	config.NoSnapshotRestoreOnStart = n.Options["restore-on-start"] == "off" && !n.HasFiles()
	if n.Options["commit-timeout"] == "heartbeat" {
		config.CommitTimeout = n.HeartbeatInterval / 2 // the library waits up to twice as long
	}
	if n.Options["own-snapshots"] == "frequent" {
		config.SnapshotInterval = 2 * time.Second
		config.SnapshotThreshold = 16
	}
	configurePreVote(config, n)
	configureNewerFeatures(config, n)
	return config
}

func newLogger(n *sim.Node) hclog.Logger {
	if !n.IsRecorded {
		return hclog.NewNullLogger()
	}
	return hclog.New(&hclog.LoggerOptions{Output: n, Level: hclog.Info, TimeFormat: " "})
}
