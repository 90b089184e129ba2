// Tells Whitewater of the snapshots that it can't see in a whole server's files and messages.

package whole

// The sequences of observations that stand for snapshots. Whitewater knows them by these names, so
// an adapter without this kit can use them, too.
const (
	reportsSnapshots  = "whitewater.reports_snapshots"
	snapshotTaken     = "whitewater.snapshot_taken"
	snapshotInstalled = "whitewater.snapshot_installed"
	snapshotRestored  = "whitewater.snapshot_restored"
)

// Snapshots reports the snapshots of one start of a server. Any of its goroutines may call the
// methods, such as one that writes a line of the log. Each takes the index of the snapshot's last
// entry, which only the trace shows, so it may be 0 if the adapter doesn't know it.
type Snapshots struct{ machine *Machine }

// ReportSnapshots promises that the adapter reports each snapshot to the result. Call it in
// `start`, before the server runs. The summary then says if no run had a snapshot. Without this
// call, it says that it can't tell.
func (m *Machine) ReportSnapshots() Snapshots {
	if m.Incarnation == 1 { // the promise holds for the whole run
		m.Observe(reportsSnapshots, 0, nil)
	}
	return Snapshots{m}
}

// Taken says that the server has saved a snapshot of its own state.
func (s Snapshots) Taken(index uint64) { s.machine.Observe(snapshotTaken, index, nil) }

// Installed says that the server has replaced its state by a snapshot from another server.
func (s Snapshots) Installed(index uint64) { s.machine.Observe(snapshotInstalled, index, nil) }

// Restored says that the server has started from a snapshot on its own disk.
func (s Snapshots) Restored(index uint64) { s.machine.Observe(snapshotRestored, index, nil) }
