// The parts of the library that came or changed between versions 1.3 and 1.5.0.

//go:build !raft11

package main

import (
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

const (
	leaderField  = "leaderAddr"
	defaultDepth = raft.DefaultMaxRPCsInFlight
)

var newerOptions = []ww.Option{
	// Whether the adapter's own log store allows gaps, as BoltDB does, or is a MonotonicLogStore,
	// as raft-wal is.
	{Name: "log-store", Values: "gaps monotonic"},
	// Whether the library buffers proposals to append them in batches (Config.BatchApplyCh).
	{Name: "batch-apply", Values: "off on"},
	// A server starts with longer timeouts, and later shortens them with ReloadConfig.
	{Name: "reload", Values: "off on"},
}

var newerOperations = []operation{
	{"reload-snapshots", (*server).reloadSnapshotSettings},
	{"hurry-snapshots", (*server).hurrySnapshots},
}

var _ raft.MonotonicLogStore = (*logStore)(nil)

// With the option `reload`, the first timeouts are this much longer, and last this long.
const extraTimeout, reloadAfter = 200 * time.Millisecond, 2 * time.Second

func configureNewerFeatures(config *raft.Config, n *sim.Node) {
	config.BatchApplyCh = n.Options["batch-apply"] == "on"
	if n.Options["reload"] == "on" {
		config.HeartbeatTimeout += extraTimeout
		config.ElectionTimeout += extraTimeout
	}
}

func (s *server) startNewerFeatures() {
	if s.Options["reload"] == "on" {
		time.AfterFunc(reloadAfter, s.shortenTimeouts)
	}
}

func (s *server) shortenTimeouts() {
	config := s.raft.ReloadableConfig()
	config.HeartbeatTimeout -= extraTimeout
	config.ElectionTimeout -= extraTimeout
	check(s.raft.ReloadConfig(config))
}

// reloadSnapshotSettings changes how many entries stay behind a snapshot, and how many cause the
// next one. First, it tries invalid settings, which the library must refuse.
func (s *server) reloadSnapshotSettings(random uint64) {
	s.requireAlways(s.raft.ReloadConfig(raft.ReloadableConfig{}) != nil,
		"ReloadConfig accepts invalid settings")
	config := s.raft.ReloadableConfig()
	config.TrailingLogs = []uint64{0, 1, s.Keep, s.Keep + 16}[random%4]
	config.SnapshotThreshold = []uint64{1, 16, 8192}[random/4%3]
	s.log.trailing = min(s.log.trailing, config.TrailingLogs)
	check(s.raft.ReloadConfig(config))
}

// hurrySnapshots gives SnapshotInterval and SnapshotThreshold their lowest values for a moment. The
// library reads a new interval only after a snapshot, so this asks for one.
func (s *server) hurrySnapshots(uint64) {
	const shortestInterval, moment = 5 * time.Millisecond, 100 * time.Millisecond
	usual := s.raft.ReloadableConfig()
	if usual.SnapshotInterval == shortestInterval {
		return
	}
	s.reloadSnapshotTimes(shortestInterval, 0)
	go s.raft.Snapshot()
	time.Sleep(moment)
	s.reloadSnapshotTimes(usual.SnapshotInterval, usual.SnapshotThreshold)
}

func (s *server) reloadSnapshotTimes(interval time.Duration, threshold uint64) {
	config := s.raft.ReloadableConfig()
	config.SnapshotInterval, config.SnapshotThreshold = interval, threshold
	check(s.raft.ReloadConfig(config))
}
