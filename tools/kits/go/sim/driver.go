// Turns each event into goroutines, and runs them until all are blocked.

package sim

import (
	"sync/atomic"
	"time"

	"whitewater/ww"
)

// current is the server whose event is running, or nil. events counts the events of all servers.
var (
	current atomic.Pointer[Node]
	events  atomic.Uint64
)

// driver implements ww.Server: it passes each event to a server's goroutines, and runs them.
type driver struct{ *Node }

// boot runs the adapter's start in a goroutine of the new server, as its first step. start may
// block beyond this step, so requests wait for it in awaitStart.
func boot(n *Node, start func() anyServer) *driver {
	d := &driver{Node: n}
	d.status = ww.Status{Role: ww.Follower, Term: n.Term, CommitIndex: n.Snapshot.Index}
	n.waiting, n.handled = map[uint64]*Pending{}, map[[3]uint64]uint64{}
	d.enter(n.Now)
	n.started = make(chan struct{})
	go func() {
		server := start()
		if n.library.isWhole {
			n.network, _ = server.(network)
		} else if n.HasFiles() && !n.hasRecovered {
			n.abortRun("the adapter's start returns without Recover; say there what the store holds")
		}
		n.server = server
		close(n.started)
	}()
	d.runAndLeave()
	return d
}

// Step handles one event, and returns when all goroutines of the server are blocked. An event that
// calls the adapter gets its own goroutine, because that call may block. whitewater_world.go in the
// builder explains steps and turns, with an example.
func (d *driver) Step(event ww.Event) {
	if d.hasEnded {
		return
	}
	d.enter(event.Now)
	switch event.Kind {
	case ww.Tick:
	case ww.Received:
		d.receive(event.Peer, event.Data)
	case ww.Saved:
		d.saved(event)
	case ww.FileSynced:
		d.disk.Synced(event)
	case ww.PeerEnded:
		if d.network != nil {
			d.network.PeerEnded(event.Peer, event.ID)
		}
	default:
		go d.request(event)
	}
	d.endOverdueCalls(d.now)
	d.runAndLeave()
}

func (d *driver) Status() ww.Status { return d.status }

func (d *driver) Crash() {
	d.world.Kill()
	if d.HasFiles() {
		d.disk.Close()
	}
}

// request passes an event to the adapter's method for it. It may block. Whitewater only sends the
// events of declared features, so the server has that method.
func (d *driver) request(event ww.Event) {
	d.awaitStart()
	switch event.Kind {
	case ww.Propose:
		if d.server.(Server).Propose(event.Data) {
			d.harness.Refuse(event.ID, d.status.Leader)
		}
	case ww.Read:
		if index, ok := d.server.(Reader).Read(); ok {
			d.harness.ServeRead(event.ID, index)
		} else {
			d.harness.Refuse(event.ID, d.status.Leader)
		}
	case ww.ChangeMembers:
		d.server.(Reconfigurer).ChangeMembers(event.Members())
	case ww.ChangeStep:
		d.server.(Changer).Change(event.Changes())
	case ww.TransferLeadership:
		d.server.(Transferer).Transfer(event.Peer)
	case ww.SnapshotTaken:
		d.server.(Compacter).Compact(event.ID, event.Data)
	case ww.Requested:
		d.execute(event)
	case ww.Operation:
		d.server.(Operator).Operate(string(event.Data), event.ID)
	case ww.ShutDown:
		d.isStopping = true
		d.server.(Stopper).Shutdown()
		d.Leave()
		d.endProcess()
	}
}

// enter sets the server's clock to the time of an event, and activates its scheduler.
func (d *driver) enter(now time.Duration) {
	previous := d.now
	d.now, d.places = d.clock.epoch+int64(d.clock.toWorld(now)), 0
	reading := d.now
	// Under package whole, the clock advances a little within an event, so it may be ahead of this
	// event's time. Keep that reading, unless the scenario has set the clock back.
	if d.library.isWhole && d.now >= previous && d.world.Spend(0) > d.now {
		reading = d.world.Spend(0)
	}
	events.Add(1)
	current.Store(d.Node)
	d.world.Enter(reading)
}

// runAndLeave runs the server's goroutines, one at a time, until all are blocked, and then leaves
// its scheduler. It reports each change of status in between, because one event can hold many steps
// of the algorithm, and the checks need their order.
func (d *driver) runAndLeave() {
	hasWork := !d.hasEnded && d.world.HasWork()
	for hasWork {
		d.world.RunOne()
		if d.library.isWhole {
			d.world.Spend(timeOfStep)
		}
		if d.endsStep {
			d.endsStep = false
			break
		}
		hasChanged := d.server != nil && d.observe()
		hasWork = !d.hasEnded && d.world.HasWork()
		if hasWork && hasChanged { // the step's last status goes with its end
			d.harness.Report(d.status)
		}
	}
	if d.server == nil && d.HasFiles() {
		d.status.Term, d.status.CommitIndex = d.term, d.snapshotIndex
	}
	d.flushStreams()
	d.status.NextTick = 0
	if next := d.nextWakeUp(d.world.Leave()); next != 0 && !d.hasEnded {
		d.status.NextTick = d.clock.fromWorld(time.Duration(next - d.clock.epoch))
	}
	current.Store(nil)
}

// NoteRole reads the status now, and not only when the goroutine blocks or yields. Call it right
// after each change of role, from the goroutine that has made it, if the library offers a hook for
// that. If its first append fails, n1 may win term 3 and step down without blocking in between, and
// nobody would see it lead. So the step then ends early, with the status of the election, because a
// scenario's conditions are checked only between steps. The server goes on a moment later.
func (n *Node) NoteRole() {
	if n.server == nil {
		return
	}
	if status := n.readStatus(); status.Role == ww.Leader && n.status.Role != ww.Leader {
		// The adapter may reuse these slices for its next status.
		status.MatchIndex = append([]uint64(nil), status.MatchIndex...)
		status.Members = append([]ww.Member(nil), status.Members...)
		n.unreportedLeader = &status
	} else if status.Role != ww.Leader && n.unreportedLeader != nil {
		n.status, n.unreportedLeader, n.endsStep = *n.unreportedLeader, nil, true
		time.Sleep(time.Nanosecond)
	}
}

func (n *Node) readStatus() ww.Status {
	n.isInStatus = true
	status := n.server.Status()
	n.isInStatus = false
	// Skip the slow conversion, because this runs after each goroutine switch.
	if status.LeaseEnd != 0 {
		status.LeaseEnd = n.clock.fromWorld(status.LeaseEnd)
	}
	return status
}

// observe reads the status, and returns true if the role, the term, the commit index, or the
// configuration has changed.
func (n *Node) observe() bool {
	status := &n.status
	role, term := status.Role, status.Term
	commitIndex, membersIndex := status.CommitIndex, status.MembersIndex
	*status, n.unreportedLeader = n.readStatus(), nil
	return status.Role != role || status.Term != term ||
		status.CommitIndex != commitIndex || status.MembersIndex != membersIndex
}
