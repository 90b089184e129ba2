// The machine of a server, as its adapter sees it.

package sim

import (
	"bytes"
	"fmt"
	"time"

	"whitewater/ww"
)

// Node is the disk, the network, and the state machine of one start of a server. Any goroutine of
// that server may call its methods, and a method that waits blocks only this goroutine.
type Node struct {
	*ww.Start // the settings, and the disk as it was at the start

	harness *ww.Harness
	world   world
	clock   clock
	now     int64 // the time on the server's own clock
	interrupter
	calls
	store

	server  anyServer     // nil until it has started
	started chan struct{} // closed once server is set
	network network       // the TCP stack; nil unless the server runs under package whole

	status           ww.Status  // as read after the latest goroutine ran
	unreportedLeader *ww.Status // the status at an election that the running goroutine has won

	isInStatus bool
	endsStep   bool   // the running goroutine's turn is the last of this step
	isStopping bool   // it was told to shut down
	hasEnded   bool   // none of its goroutines may run again
	hasWarned  bool   // a warning about a change to a real file has been given
	lastLine   []byte // the latest line of the server's log

	lastSubscriber uint64

	term, votedFor uint64     // as last saved
	lastSave       uint64     // the ID of the latest save
	unsynced       []openSave // the saves that aren't durable yet
}

// newNode returns the machine for one start. It converts the durations in the settings to the
// server's own clock, which runs at another rate if the library's election timeout is fixed.
func newNode(harness *ww.Harness, from *ww.Start, code *library, fixedTimeout time.Duration) *Node {
	n := &Node{Start: from, harness: harness, clock: newClock(from, fixedTimeout),
		interrupter: interrupter{library: code, random: from.Seed},
		term:        from.Term, votedFor: from.VotedFor}
	n.world = newWorld(from.Seed, n.interrupt)
	if code.isWhole {
		n.sites = &siteStalls{lastVisit: map[callSite]*int64{}}
	}
	if from.Folder != "" {
		n.openDisk()
	}
	for _, d := range []*time.Duration{&n.ElectionTimeoutMin, &n.ElectionTimeoutMax,
		&n.HeartbeatInterval, &n.LongestStall} {
		*d = n.clock.toWorld(*d)
	}
	return n
}

func (n *Node) awaitStart() {
	if n.server == nil {
		<-n.started
	}
}

// endProcess stops all goroutines of this server, and doesn't return. The crash that follows
// removes them.
func (n *Node) endProcess() {
	n.hasEnded = true
	select {}
}

// Save writes to disk, and returns once that is durable. Meanwhile, the other goroutines go on.
// If Term is 0, term and vote stay as they are. ID is ignored.
func (n *Node) Save(save ww.Save) {
	// A starting server has no status to report yet, so it can't wait in the background.
	if n.server == nil {
		n.SaveAtOnce(save)
		return
	}
	n.lastSave++
	n.write(save, n.lastSave)
	durable := make(chan struct{})
	n.unsynced = append(n.unsynced, openSave{n.lastSave, durable})
	<-durable
}

// SaveAtOnce is like Save, but the whole server stands still meanwhile. Use it for a library that
// assumes that saving takes no time.
func (n *Node) SaveAtOnce(save ww.Save) { n.write(save, 0) }

func (n *Node) write(save ww.Save, id uint64) {
	if n.HasFiles() {
		n.abortRun("the adapter calls Save in a run with files; use Persist if HasFiles() is true")
	}
	if save.Term != 0 {
		n.term, n.votedFor = save.Term, save.VotedFor
	}
	save.Term, save.VotedFor, save.ID = n.term, n.votedFor, id
	n.harness.Save(save)
}

// openSave is a save for which a goroutine waits, until its channel is closed.
type openSave struct {
	id      uint64
	durable chan struct{}
}

// saved wakes the goroutines whose saves are durable now.
func (n *Node) saved(event ww.Event) {
	open := n.unsynced[:0]
	for _, save := range n.unsynced {
		if event.Covers(save.id) {
			close(save.durable)
		} else {
			open = append(open, save)
		}
	}
	n.unsynced = open
}

// Apply applies a committed command: each one once, and in order. An index of 0 means the next
// index.
func (n *Node) Apply(index uint64, command []byte) { n.harness.Apply(index, command) }

// AwaitStateMachine blocks this goroutine while a slow state machine works. An adapter with
// ww.SupportsLateApplying calls it before it applies a command, or a batch of them.
func (n *Node) AwaitStateMachine() {
	if delay := n.harness.ApplyDelay(); delay > 0 {
		time.Sleep(n.clock.toWorld(delay))
	}
}

// Restore replaces the applied state by that of a snapshot from another server.
func (n *Node) Restore(index uint64, state []byte) { n.harness.Restore(index, state) }

// State returns the state for a snapshot. Apply must have got exactly the commands up to index.
func (n *Node) State(index uint64) []byte { return n.harness.State(index) }

// SnapshotFails returns true if a fault makes the state machine fail this snapshot. Ask where the
// library calls it, and return an error. If you don't ask, the fault ends the process instead.
func (n *Node) SnapshotFails() bool { return n.harness.SnapshotFails() }

// RestoreFails is the same for loading a snapshot.
func (n *Node) RestoreFails() bool { return n.harness.RestoreFails() }

// Fail ends the run with a finding that has this reason.
func (n *Node) Fail(reason string) { n.harness.Fail(reason) }

// AddWarning adds a warning to the result of the run. Put the remedy after a semicolon.
func (n *Node) AddWarning(sentence string) { n.harness.Warn(sentence) }

// Crashed is like Fail, for a panic that the adapter has recovered: see ww.CrashOf.
func (n *Node) Crashed(crash ww.Crash) { n.harness.Crashed(crash) }

// Formed says that this server has seen all of Members join. With ww.FormsCluster, the steps of a
// scenario begin once each of those has said so. Later calls have no effect.
func (n *Node) Formed() { n.harness.Formed() }

// Leave says that the server has left the cluster, and that its process ends. It also ends a start
// with ForcesCluster, and then doesn't return.
func (n *Node) Leave() {
	n.flushStreams()
	n.harness.Leave()
	if n.library.isWhole || n.ForcesCluster {
		n.endProcess() // otherwise, the server's os.Exit would count as a Halt
	}
}

// Write adds a line to the trace, so a Node can be the output of a logger. Package log writes
// there already.
func (n *Node) Write(line []byte) (int, error) {
	n.lastLine = append(n.lastLine[:0], line...)
	if n.IsRecorded && n.library.isWhole {
		for _, singleLine := range bytes.Split(bytes.TrimSpace(line), []byte{'\n'}) {
			_, _ = n.harness.Write(singleLine)
		}
	} else if n.IsRecorded {
		return n.harness.Write(line)
	}
	return len(line), nil
}

// NoteFault says that the adapter has just injected a fault into the running server, such as "the
// snapshot ended early". The trace shows that, and so does the report of a panic that follows.
func NoteFault(format string, arguments ...any) {
	fmt.Fprintf(current.Load().harness, "injected fault: "+format, arguments...)
}

// Logf adds a line to the trace.
func (n *Node) Logf(format string, arguments ...any) {
	if n.IsRecorded {
		fmt.Fprintf(n.harness, format, arguments...)
	}
}
