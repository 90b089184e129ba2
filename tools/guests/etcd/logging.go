// Writes the library's log into the trace.

package main

import (
	"fmt"
	"io"
	"log"
	"strings"

	"go.etcd.io/raft/v3"
)

// quietLogger doesn't even format the frequent lines. It still panics where the library asks.
type quietLogger struct{ *raft.DefaultLogger }

func (quietLogger) Infof(string, ...any) {}

var quiet = quietLogger{&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}

func (s *server) logger() raft.Logger {
	if !s.isRecorded {
		return quiet
	}
	logger := &raft.DefaultLogger{Logger: log.New(s.Harness, "", 0)}
	logger.EnableDebug()
	return logger
}

// logReady writes a Ready into the trace if part of it must wait for a background save. Without
// that line, a reader couldn't tell which later message waited for which save.
func (s *server) logReady(ready *raft.Ready) {
	if s.isRecorded && !s.disk.blocks && (ready.MustSync || !raft.IsEmptySnap(ready.Snapshot)) {
		fmt.Fprint(s.Harness, oneLine(raft.DescribeReady(*ready, withoutCommand)))
	}
}

// withoutCommand is a raft.EntryFormatter. The trace shows the commands elsewhere.
func withoutCommand([]byte) string { return "" }

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
