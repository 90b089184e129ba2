// Stands between package sim and a server that may not have started yet.

package whole

import (
	"os"
	"syscall"

	"whitewater/internal/tcp"
	"whitewater/sim"
	"whitewater/ww"
)

// host implements sim.StateServer for a whole server. Until that has started, it refuses clients'
// requests, and drops others, such as a change of members, which Whitewater repeats.
type host struct {
	*tcp.Stack
	node   *sim.Node
	server Server // nil until it has started
	output output

	isStopping bool
}

// current is the host of this process's server. It is nil while packages are initialized.
var current *host

func newHost(n *sim.Node) *host {
	current = &host{node: n}
	current.Stack = tcp.New(n.ID, n.Incarnation, current.send)
	current.SetHeartbeat(n.HeartbeatInterval)
	os.Setenv("TMPDIR", sim.Folder)
	return current
}

func currentStack() *tcp.Stack {
	if current == nil {
		return nil
	}
	return current.Stack
}

func (h *host) send(to uint64, segments []byte, text func() string) {
	message := ww.Message{Data: segments}
	if h.node.IsRecorded {
		message.Text = text()
	}
	h.node.Send(to, message)
}

// Handle is never called, because all messages carry TCP segments, which go to the server's
// sockets.
func (h *host) Handle(uint64, ww.Message) (ww.Message, bool) { return ww.Message{}, false }

func (h *host) Status() ww.Status {
	if h.server == nil {
		return ww.Status{Role: ww.Follower}
	}
	return h.server.Status()
}

func (h *host) Execute(request ww.Request) (ww.Result, error) {
	if h.server == nil {
		return ww.Result{}, ww.ErrNeverHappened
	}
	return h.server.Execute(request)
}

func (h *host) Operate(name string, random uint64) {
	if h.server != nil {
		h.server.(sim.Operator).Operate(name, random)
	}
}

func (h *host) Change(step []ww.Change) {
	if h.server != nil {
		h.server.(sim.Changer).Change(step)
	}
}

func (h *host) ChangeMembers(target []ww.Member, isJoint bool) {
	if h.server != nil {
		h.server.(sim.Reconfigurer).ChangeMembers(target, isJoint)
	}
}

func (h *host) Transfer(to uint64) {
	if h.server != nil {
		h.server.(sim.Transferer).Transfer(to)
	}
}

// Compact asks for a snapshot if the server is a sim.Compacter. Most servers aren't, and take
// snapshots only after Start.SnapshotEvery entries.
func (h *host) Compact(index uint64, state []byte) {
	if server, ok := h.server.(sim.Compacter); ok {
		server.Compact(index, state)
	}
}

// Shutdown calls the server's own Shutdown if it has one, and otherwise sends it SIGTERM. If the
// server doesn't handle that signal, the process ends at once.
func (h *host) Shutdown() {
	h.isStopping = true
	if server, ok := h.server.(sim.Stopper); ok {
		server.Shutdown()
	} else if deliver(syscall.SIGTERM) {
		select {} // block until the server's signal handler ends the process
	}
}
