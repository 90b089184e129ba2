// Finds etcd's snapshots in its log, because etcd has no callback for them.

package main

import (
	"go.uber.org/zap/zapcore"

	"whitewater/whole"
)

// A snapshotLine describes a line of etcd's log that tells of a snapshot.
type snapshotLine struct {
	indexField string // the key of the field that holds the snapshot's index
	report     func(whole.Snapshots, uint64)
}

// snapshotLines has the lines by their messages, of which some depend on the version.
var snapshotLines = map[string]snapshotLine{
	"saved snapshot":         {"snapshot-index", whole.Snapshots.Taken}, // 3.5
	"saved snapshot to disk": {"snapshot-index", whole.Snapshots.Taken},

	"applied snapshot": {"incoming-leader-snapshot-index", whole.Snapshots.Installed},

	"recovered v2 store from snapshot":       {"snapshot-index", whole.Snapshots.Restored}, // to 3.6
	"constructed a snapshot from WAL record": {"snapshot-index", whole.Snapshots.Restored},
}

// snapshotWatch is a zapcore.Core that reports those lines, and writes nothing. It gets them even
// if the run isn't recorded.
type snapshotWatch struct{ snapshots whole.Snapshots }

func (w snapshotWatch) Enabled(level zapcore.Level) bool { return level == zapcore.InfoLevel }

func (w snapshotWatch) With([]zapcore.Field) zapcore.Core { return w }

func (w snapshotWatch) Sync() error { return nil }

func (w snapshotWatch) Check(entry zapcore.Entry,
	checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if _, isOfSnapshot := snapshotLines[entry.Message]; isOfSnapshot {
		return checked.AddCore(entry, w)
	}
	return checked
}

func (w snapshotWatch) Write(entry zapcore.Entry, fields []zapcore.Field) error {
	line := snapshotLines[entry.Message]
	for _, field := range fields {
		// Each log begins with the record of an empty snapshot, whose index is 0. So n1 "constructs"
		// one at each restart, even if it has never taken a snapshot.
		if field.Key == line.indexField && field.Integer > 0 {
			line.report(w.snapshots, uint64(field.Integer))
		}
	}
	return nil
}
