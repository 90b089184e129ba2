// The settings of etcd. Most options make work frequent that only a large or old cluster does.

package main

import (
	"fmt"
	"math"
	"net/url"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"whitewater/sim"
	"whitewater/whole"
	"whitewater/ww"
)

// options lists the settings that a scenario can choose. The first value of each is the default,
// and equals etcd's default, except for segment-bytes.
var options = []ww.Option{
	// Whether requests and watches call the server directly, or through its port for clients.
	{Name: "api", Values: "embedded grpc"},
	// The size of a file of the log. etcd's 64 MB would be slow to allocate, and never fill.
	{Name: "segment-bytes", Values: "131072 4096"},
	// The database commits after this time, or this many changes (--backend-batch-…).
	{Name: "commit-interval", Values: "100ms 10ms 2s"},
	{Name: "commit-limit", Values: "10000 1 5"},
	// The revisions that a compaction handles between two commits (--compaction-batch-limit).
	{Name: "compaction-batch", Values: "1000 1 3"},
	// How often an idle watch hears of the revision (--watch-progress-notify-interval).
	{Name: "progress-interval", Values: "10m 100ms"},
	// Whether to lower the internal batch and buffer sizes that have no flag, as etcd's tests do.
	{Name: "private-limits", Values: "usual tiny"},
	// Whether bits may flip in checkedFiles. This is no setting of etcd.
	{Name: "rot", Values: "off on"},
}

// checkedFiles are the files whose records have checksums. The log also holds the term and the
// vote. The database `db` and its copies `*.snap.db` aren't among them, because bbolt has checksums
// only for its two meta pages.
var checkedFiles = ww.CheckedFiles{Log: "member/wal/*.wal", Snapshot: "member/snap/*.snap"}

// privateLimits count the responses that wait for a watch stream, the revisions that a late watch
// gets at once, and the keys in one step of loading and of defragmenting the database.
var privateLimits = []*int{&chanBufLen, &watchBatchMaxRevs, &restoreChunkKeys, &defragLimit}

const clientPort, peerPort = 2379, 2380

func urlOf(id uint64, port int) *url.URL {
	return &url.URL{Scheme: "http", Host: fmt.Sprint(whole.Host(id), ":", port)}
}

// versioned holds the settings whose fields in embed.Config differ between versions of etcd.
type versioned struct {
	peerURLs, clientURLs []url.URL
	openClientURLs       []url.URL // the client URLs that etcd listens on; none without `api grpc`
	segmentBytes         int
	compactionBatch      int
	progressInterval     time.Duration
}

// configure sets etcd's package variables, and returns the other settings.
func configure(m *whole.Machine, members []ww.Member) *embed.Config {
	c := embed.NewConfig()
	c.Name, c.Dir = fmt.Sprint("n", m.ID), sim.Folder
	var peers []string
	for _, member := range members {
		peers = append(peers, fmt.Sprintf("n%d=%v", member.ID, urlOf(member.ID, peerPort)))
	}
	c.InitialCluster = strings.Join(peers, ",")
	c.ForceNewCluster = m.ForcesCluster
	c.ZapLoggerBuilder = embed.NewZapLoggerBuilder(newLogger(m))
	c.EnableGRPCGateway = false
	// With this check, etcd refuses changes until its members have been connected for 5 seconds.
	c.StrictReconfigCheck = false

	c.PreVote = m.PreVote
	c.TickMs = uint(m.HeartbeatInterval.Milliseconds())
	c.ElectionMs = uint(m.ElectionTimeoutMin.Milliseconds())
	// etcd would replace 0 by its default in both of these fields, so neither may stay 0.
	c.SnapshotCount, c.SnapshotCatchUpEntries = m.SnapshotEvery, max(m.Keep, 1)
	if m.SnapshotEvery == 0 {
		c.SnapshotCount = math.MaxInt64
	}

	c.BackendBatchInterval = must(time.ParseDuration(m.Options["commit-interval"]))
	c.BackendBatchLimit = must(strconv.Atoi(m.Options["commit-limit"]))
	if m.Options["private-limits"] == "tiny" {
		for _, limit := range privateLimits {
			*limit = 2
		}
	}
	more := versioned{
		peerURLs:         []url.URL{*urlOf(m.ID, peerPort)},
		clientURLs:       []url.URL{*urlOf(m.ID, clientPort)},
		segmentBytes:     must(strconv.Atoi(m.Options["segment-bytes"])),
		compactionBatch:  must(strconv.Atoi(m.Options["compaction-batch"])),
		progressInterval: must(time.ParseDuration(m.Options["progress-interval"])),
	}
	if m.Options["api"] == "grpc" {
		more.openClientURLs = more.clientURLs
	}
	more.applyTo(c)
	return c
}

// newLogger returns a logger that writes to the trace, without timestamps. If the run isn't
// recorded, it only writes the lines of a panic or a fatal error, which explain the exit. It also
// reports the snapshots.
func newLogger(m *whole.Machine) *zap.Logger {
	level := zap.PanicLevel
	if m.IsRecorded {
		level = zap.InfoLevel
	}
	encoder := zapcore.NewConsoleEncoder(zapcore.EncoderConfig{
		MessageKey: "message", ConsoleSeparator: " ",
		EncodeDuration: zapcore.StringDurationEncoder, EncodeTime: zapcore.ISO8601TimeEncoder})
	trace := zapcore.NewCore(encoder, zapcore.AddSync(m), level)
	return zap.New(zapcore.NewTee(trace, snapshotWatch{m.ReportSnapshots()}))
}
