// Package whole runs a whole Go server under Whitewater, unchanged, with its own transport,
// storage, and state machine. tools/docs/storage.md is the guide.
//
// An adapter calls [Main] with a function that starts the program on a [Machine], and returns a
// [Server]. That performs the clients' requests through the program's own API, and reports its role
// without taking a lock. Whitewater can't see the log, so it judges the server by its answers, its
// status, and its observations. One more file in the program's package main is enough:
//
//	func init() {
//		raft := ww.Raft{Name: "mine", Requests: ww.Get | ww.Put}
//		whole.Main(sim.Adapter{Library: main, Raft: raft}, start)
//	}
//
//	func start(m *whole.Machine) *adapter {
//		m.Run(main, fmt.Sprint("-id=", m.ID), "-listen="+whole.Host(m.ID)+":7000")
//		return &adapter{client: dialUntilReady(whole.Host(m.ID) + ":7000")}
//	}
//
//	func (a *adapter) Execute(request ww.Request) (ww.Result, error) { ... }
//	func (a *adapter) Status() ww.Status { return ww.Status{Role: a.role()} }
//
// Give that file the line `//go:build whitewater`, and add `&& go1.21` if your go.mod names an
// earlier version. If you can import your server, you may call [Main] from a program of your own
// instead; use `go mod tidy -e` there, because this module isn't published. Build it with
// `whitewater-go build`. guests/server is a complete adapter. Whitewater preempts the goroutines
// in the module of Adapter.Library, and in Adapter.Packages.
//
// If your server
//
//   - stops working after a disk error without exiting: call m.Halt(err), so that it is restarted.
//   - starts alone, and lets the others join: declare ww.FormsCluster. Bootstrap only if
//     m.Incarnation is 1, and call m.Formed() once the server sees all of m.Members.
//   - has a hard-coded election timeout: set FixedElectionTimeout and Raft.MinElectionTimeout.
//   - keeps its role private: read it with sim.Field, or let a goroutine poll the server's API.
//   - takes snapshots: declare ww.SupportsSnapshots, pass on m.Keep and m.SnapshotEvery unless it
//     is 0, and report them to m.ReportSnapshots(). If a timer starts them, fire it every second.
//   - changes its membership: declare ww.SupportsMembership and ww.PlannedChanges, add the method
//     Change, and fill in Status.Members. A removed server calls m.Leave().
//   - has a checksum, or watches: report observations with m.Observe and m.Subscribe.
//   - has maintenance jobs: list them in Raft.Operations, and add the method Operate.
//   - shuts down cleanly: declare ww.SupportsShutdown. It then gets SIGTERM, unless you add the
//     method Shutdown.
//
// Each start of a server is a process of its own. Package net gives it simulated TCP, its files are
// in sim.Folder, which is also its working directory, and what it prints goes to the trace.
// Only Go's built-in println doesn't. To save time, a server may silence its log unless
// Machine.IsRecorded, but only if stalls don't cover the logger. Otherwise, recording would change
// the run.
//
// The machine has one processor, its own 127.0.0.1, and the real environment variables. Its clock
// begins in the year 2000. Loss and partitions delay a stream, and a power loss says nothing. When
// a process ends, its peers see a reset, and may miss its last bytes.
//
// That model of TCP is the kit's own, so the faults of streams in whitewater.h don't apply. It has
// no congestion control, and a dial to a server that is down waits, instead of being refused.
// Functions named init have no disk or network. Whitewater can't see when the server applies an
// entry. So `apply A slow` holds it back only when it answers a client, and leaves a silent
// follower alone.
package whole

import (
	"errors"
	"fmt"
	"os"

	"whitewater/internal/methods"
	"whitewater/internal/tcp"
	"whitewater/sim"
	"whitewater/ww"
)

// Server is one start of the program under test. For further features, it is also a sim.Operator,
// sim.Changer, sim.Reconfigurer, sim.Transferer, sim.Compacter, or sim.Stopper.
type Server interface {
	// Execute performs a client's request through the server's own API. It has its own goroutine,
	// and may block. If the error is or wraps ww.ErrNeverHappened, the client tries another server.
	// After any other error, the outcome is unknown.
	Execute(ww.Request) (ww.Result, error)
	// Status is called while all goroutines stand still, perhaps with their locks, so it must take
	// none. Only Role is required. With several Raft groups, report the one that holds the keys.
	// The cluster has converged when each member has applied what the leader has committed. If one
	// of those two indexes is 0, the other stands for both.
	Status() ww.Status
}

// Machine is what one start of a server runs on. It has the settings of ww.Start, and the methods
// Observe, Subscribe, ReportSnapshots, Logf, Formed, Halt, and Leave. Those for messages, saves,
// and applying aren't for it.
type Machine struct{ *sim.Node }

// Run starts a program's main function in a new goroutine, with these arguments in os.Args. The
// process ends when that returns, which is a halt unless it was told to shut down.
func (m *Machine) Run(main func(), arguments ...string) {
	os.Args = append([]string{"server"}, arguments...)
	go func() {
		main()
		if current.isStopping {
			m.Leave()
		}
		m.Halt(errors.New("main has returned"))
	}()
}

// Host returns the IP address of a server, such as "10.0.0.1". Its name, such as "n1", works too.
func Host(id uint64) string { return tcp.Host(id) }

// Main runs the adapter. start starts the server, and may block, even forever. Network and files
// work meanwhile, and requests are refused. If it must create something first, such as a bucket,
// it should retry, because another server may have been faster. A server that will join later
// starts, too, although Machine.Members lacks it.
//
// Called from main, it doesn't return. Called from an init function, it returns at once, and takes
// the place of main. So one more file in a server's package main is a complete adapter.
func Main[S Server](adapter sim.Adapter, start func(*Machine) S) {
	adapter.Supports |= ww.OwnState | ww.HiddenLog | ww.SupportsFiles | ww.SupportsStreams
	adapter.Needs |= ww.NeedsNewProcess
	required := adapter.Raft
	// The server needs no methods for these: host has defaults.
	required.Supports &^= ww.SupportsShutdown | ww.SupportsSnapshots
	if err := methods.Check[S](required); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	takeOver(func() {
		tcp.Install(currentStack)
		sim.MainWithState(adapter, func(n *sim.Node) *host {
			h := newHost(n)
			go func() { h.server = start(&Machine{n}) }()
			return h
		})
	})
}
