// A small simulator for stacks, in which a test controls each fault and sees each message.

//go:build whitewater

package main

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"sort"
	"time"

	"whitewater/internal/tcp"
	_ "whitewater/sim" // for the changed runtime
)

// faults say what happens to messages.
type faults struct {
	lossPercent, copyPercent int
	jitter                   time.Duration
}

type network struct {
	faults
	random   *rand.Rand
	now      time.Duration
	machines [3]machine // n1 and n2
	flying   []message  // by arrival
	sent     []message
	ticks    int
	isCut    bool
}

type machine struct {
	world       *runtime.World // nil while it is down
	stack       *tcp.Stack
	incarnation uint64
	nextTick    time.Duration
	tasks       int // that haven't returned
}

type message struct {
	arrival  time.Duration
	from, to uint64
	data     []byte
	text     string
}

const epoch, latency = 1e6 * time.Hour / 4, time.Millisecond

var current *tcp.Stack

func newNetwork(seed uint64, f faults) *network {
	n := &network{faults: f, random: rand.New(rand.NewPCG(seed, 0)), now: epoch}
	n.boot(1)
	n.boot(2)
	return n
}

func (n *network) boot(id uint64) {
	m := &n.machines[id]
	m.incarnation++
	m.world = runtime.NewWorld(n.random.Uint64(), func(uintptr) {})
	m.world.UseFiles(func(call string) { panic(call) })
	m.stack = tcp.New(id, m.incarnation, func(to uint64, data []byte, text func() string) {
		sent := message{n.now, id, to, data, text()}
		n.sent = append(n.sent, sent)
		for n.post(sent); n.random.IntN(100) < n.copyPercent; {
			n.post(sent)
		}
	})
}

func (n *network) post(m message) {
	if n.isCut || n.random.IntN(100) < n.lossPercent {
		return
	}
	m.arrival = n.now + latency + time.Duration(n.random.Int64N(int64(n.jitter)+1))
	i := sort.Search(len(n.flying), func(i int) bool { return n.flying[i].arrival > m.arrival })
	n.flying = slices.Insert(n.flying, i, m)
}

func (n *network) powerOff(id uint64) {
	if m := &n.machines[id]; m.world != nil {
		m.world.Kill()
		*m = machine{incarnation: m.incarnation}
	}
}

func (n *network) close() {
	n.powerOff(1)
	n.powerOff(2)
	kept.Clear()
}

func (n *network) event(id uint64, begin func()) {
	m := &n.machines[id]
	if m.world == nil {
		return
	}
	current = m.stack
	m.world.Enter(int64(n.now))
	for begin(); m.world.HasWork(); {
		m.world.RunOne()
	}
	m.stack.Flush()
	equal(m.world.HasWork(), false)
	m.nextTick, current = time.Duration(m.world.Leave()), nil
}

// start runs a task until it blocks.
func (n *network) start(id uint64, task func()) {
	n.machines[id].tasks++
	n.event(id, func() {
		go func() {
			task()
			n.machines[id].tasks--
		}()
	})
}

// run starts a task, and returns how long it takes until all tasks have returned.
func (n *network) run(id uint64, task func()) time.Duration {
	began := n.now
	for n.start(id, task); n.machines[1].tasks+n.machines[2].tasks > 0; {
		if !n.step(began + 3*time.Hour) {
			panic(fmt.Sprint("a task hangs after ", len(n.sent), " messages"))
		}
	}
	return n.now - began
}

func (n *network) wait(duration time.Duration) {
	for end := n.now + duration; n.step(end); {
	}
}

// step handles the next event, or returns false if there is none before the end.
func (n *network) step(end time.Duration) bool {
	next, ticking := end, uint64(0)
	for id, m := range n.machines {
		if m.nextTick != 0 && m.nextTick < next {
			next, ticking = m.nextTick, uint64(id)
		}
	}
	if len(n.flying) > 0 && n.flying[0].arrival <= next {
		m := n.flying[0]
		n.now, n.flying = m.arrival, n.flying[1:]
		n.event(m.to, func() { current.Receive(m.from, m.data) })
		return true
	}
	if n.now = next; ticking != 0 {
		n.ticks++
		n.event(ticking, func() {})
	}
	return ticking != 0
}
