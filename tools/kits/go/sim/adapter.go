// Package sim runs a Raft that has goroutines, timers, and blocking calls under Whitewater,
// unchanged and repeatably. Build the adapter with `whitewater-go build`.
//
// Each start of a server gets its own clock, timers, and random numbers. Its goroutines run one at
// a time, in an order that the seed chooses, so an adapter needs no locks. A crash ends them all,
// and runs no deferred call. tools/docs/go.md is the guide.
//
// An adapter calls [Main] with a function that makes a [Server] from a [Node]. Each further feature
// needs one more method: see [Reader], [Compacter], [Reconfigurer], [Changer], [Transferer], and
// [Stopper]. To test the library's own storage code, see [Folder], [Node.Recover], and
// [Node.Persist]. To test your own state machine, see [MainWithState].
//
// The library must reach the disk, the network, and the state machine only through its Node. It
// may use Go's timers, channels, locks, and random numbers as usual. Its servers share package
// variables, so those must hold no state of a server. In outline:
//
//	func main() { sim.Main(sim.Adapter{Library: mine.New, Raft: ww.Raft{Name: "mine"}}, start) }
//
//	func start(node *sim.Node) *server {
//		s := &server{node: node} // its methods call node.Save, node.Call, and node.Apply
//		s.raft = mine.New(node.ID, node.Term, node.VotedFor, s)
//		s.term = sim.Field[uint64](s.raft, "currentTerm") // Status must take no lock
//		return s
//	}
//
//	func (s *server) Handle(from uint64, request ww.Message) (ww.Message, bool) { ... }
//	func (s *server) Propose(command []byte) (isRefused bool) { return !s.raft.Propose(command) }
//	func (s *server) Status() ww.Status { return ww.Status{Role: s.role(), Term: *s.term} }
//
// guests/goroutines is a complete adapter.
//
// The build works in module and in GOPATH mode, and keeps the GODEBUG defaults of your module. For
// example, with "go 1.20" in go.mod, or in GOPATH mode, recover returns nil after panic(nil), as it
// does with `go build`. The exception is rand.Seed, which never has an effect, as in any module
// from Go 1.24 on.
//
// Computing takes no simulated time. All random numbers follow the seed, even those of crypto/rand.
// A loop that computes for 3 seconds is reported with its stack. With a newer Go than it supports,
// the build tests its changes to the runtime, and stops if one doesn't work. Set GOTOOLCHAIN then.
//
// Each start has its own process ID, which is also its thread ID. The system calls clock_gettime,
// gettimeofday, nanosleep, and getrandom are simulated, as is a read of /dev/urandom. A call of
// select or poll ends the run. unix.Getpid and unix.Gettid are real, because their assembly
// bypasses package syscall. So is a clock that is reached through go:linkname. A goroutine that an
// init function has started runs in real time, so the run ends if a server wakes it.
//
// A panic of a server is reported with its message and its stack, so the ID of the failure doesn't
// depend on what the library prints. If your adapter recovers a panic, call
// node.Crashed(ww.CrashOf(value)) in that deferred function.
package sim

import (
	"fmt"
	"log"
	"os"
	"time"

	"whitewater/internal/methods"
	"whitewater/ww"
)

// Adapter describes the library under test.
type Adapter struct {
	ww.Raft

	// Library is any function of the library, such as its constructor. Yields and stalls interrupt
	// only its package and those below it, so a logger can't change the run. For package whole,
	// they interrupt its entire module, and those of Stores.
	Library any

	// FixedElectionTimeout is the shortest election timeout, if the library can't be told another.
	// Its clock then runs faster or slower, so that this timeout is that of the scenario.
	FixedElectionTimeout time.Duration

	// Stores names further packages by one function each, such as the constructor of a log store.
	// In a run with files, goroutines may also yield and stall in those.
	Stores []any

	// Packages lists further import paths, such as "go.etcd.io". Goroutines may also yield and
	// stall in those packages, and in all below them.
	Packages []string
}

// Server is one start of one server. Each call but Status has its own goroutine, and may block.
type Server interface {
	// Handle answers a message. It returns false if there is no reply.
	Handle(from uint64, request ww.Message) (reply ww.Message, ok bool)
	// Propose returns true only if the command will never be applied, as on a follower.
	Propose(command []byte) (isRefused bool)
	// Status returns the server's state. All goroutines are paused during the call, and may hold
	// their locks. So it needs no lock, and must take none. NextTick is ignored.
	Status() ww.Status
}

// Reader is a Server with ww.SupportsReads.
type Reader interface {
	// Read returns an index, so that the read is linearizable once the server has applied that
	// index. It returns false if the server can't serve the read.
	Read() (index uint64, ok bool)
}

// Compacter is a Server with ww.SupportsSnapshots.
type Compacter interface {
	// Compact offers the state at an index that the server has applied.
	Compact(index uint64, state []byte)
}

// Reconfigurer is a Server with ww.SupportsMembership.
type Reconfigurer interface {
	// ChangeMembers takes a step towards the target. It is called until that is reached.
	ChangeMembers(target []ww.Member, isJoint bool)
}

// Changer is a Server with ww.SupportsMembership and ww.PlannedChanges. It needn't be a
// Reconfigurer.
type Changer interface {
	// Change proposes one step. It may fail silently, because Whitewater asks again.
	Change(step []ww.Change)
}

// Transferer is a Server with ww.SupportsTransfer.
type Transferer interface {
	// Transfer hands the leadership over. It is called until that has happened.
	Transfer(to uint64)
}

// Stopper is a Server with ww.SupportsShutdown.
type Stopper interface {
	// Shutdown stops the library, and closes its store. The process ends when it returns.
	Shutdown()
}

// Main runs the adapter, and doesn't return. start creates a server from what has survived on its
// disk. It may block, and events wait until it has returned.
func Main[S Server](adapter Adapter, start func(*Node) S) { serve(adapter, start) }

// anyServer is a Server or a StateServer.
type anyServer interface {
	Handle(from uint64, request ww.Message) (reply ww.Message, ok bool)
	Status() ww.Status
}

// serve checks the adapter, and then answers Whitewater until the program ends. Each start of a
// server gets a Node. A mistake in the adapter ends the program at once, so that it can't pass for
// a failure of the library.
func serve[S anyServer](adapter Adapter, start func(*Node) S) {
	alone := library{paths: adapter.Packages, isWhole: adapter.Supports&ww.HiddenLog != 0}
	withStores := library{isWhole: alone.isWhole}
	err := alone.add("Adapter.Library", adapter.Library)
	if err == nil {
		withStores.paths = append(withStores.paths, alone.paths...)
		err = withStores.add("each of Adapter.Stores", adapter.Stores...)
	}
	if err == nil {
		err = methods.Check[S](adapter.Raft)
	}
	if err == nil && newWorld == nil {
		err = fmt.Errorf("%s lacks the simulation; build it with `whitewater-go build`", os.Args[0])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	time.Local = time.UTC
	log.SetFlags(0)
	log.SetOutput(currentLog{})
	go watchForEndlessLoops(&current)
	adapter.Supports |= ww.SupportsThreads
	if adapter.Supports&ww.SupportsFiles != 0 {
		adapter.Supports |= ww.SupportsFileFaults
	}
	ww.Serve(adapter.Raft, func(harness *ww.Harness, from *ww.Start) ww.Server {
		code := &alone
		if from.Folder != "" {
			code = &withStores
		}
		n := newNode(harness, from, code, adapter.FixedElectionTimeout)
		return boot(n, func() anyServer { return start(n) })
	})
}

// currentLog passes the output of package log to the running server's trace, or else to stderr.
type currentLog struct{}

func (currentLog) Write(line []byte) (int, error) {
	if n := current.Load(); n != nil {
		return n.Write(line)
	}
	return os.Stderr.Write(line)
}
