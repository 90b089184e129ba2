// A short trial of a solution on three servers. It shows which parts are finished, and gives the
// samples from which the fields are recognized.

package lab

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"time"

	"whitewater/internal/codec"
	"whitewater/ww"
)

// Each round has a new leader and two commands. The servers take a snapshot in one of them.
const trialRounds, snapshotRound = 12, 7

type trial struct {
	wantedParts string // such as "AB"

	servers  [3]trialServer
	fields   []field
	fresh    sample          // of a server that has just been made
	samples  []sample        // of each server after each round
	timeouts []time.Duration // from the last heartbeat that a server got to its election
	commands int             // that all servers have applied
	snapshot *sample         // of the leader just before the snapshot, or nil
}

type trialRaft interface {
	solutionRaft
	GetState() (term int, isLeader bool)
}

type trialServer struct {
	raft          trialRaft
	disk          *Persister
	isCutOff      bool
	lastHeartbeat time.Time
	command       string // the latest on applyCh
	commandIndex  int
}

// A sample has the values of one server's fields, and what is known about it from outside.
type sample struct {
	values       map[string]int
	term, leader int
	isLeader     bool
	commands     int
	hasSnapshot  bool
}

// startTrial makes the three servers, and connects them directly, without Whitewater.
func startTrial[E, P, M, Made any](t *trial, Make func([]*E, int, *P, chan M) Made) {
	for me := range t.servers {
		s, persister, applyCh := &t.servers[me], new(P), make(chan M)
		go func() {
			for message := range applyCh {
				f := fieldsOf(message)
				if command, ok := f.required("Command").Interface().(string); ok && command != "" {
					s.command, s.commandIndex = command, int(f.required("CommandIndex").Int())
				}
			}
		}()
		peers := makePeers[E](len(t.servers), func(to int, call rpc) bool {
			return t.deliver(s, &t.servers[to], call)
		})
		time.Sleep(time.Millisecond) // some solutions seed their timeouts from the clock
		s.disk = any(persister).(*Persister)
		s.raft = any(Make(peers, me, persister, applyCh)).(trialRaft)
	}
	t.fields = fieldsIn(reflect.TypeOf(t.servers[0].raft))
	t.fresh = t.sampleOf(&t.servers[len(t.servers)-1], -1)
}

func (t *trial) tries(part string) bool {
	return strings.Contains(t.wantedParts, part)
}

// deliver performs a call between two servers of the trial, and returns false if no reply came. It
// also measures the solution's election timeout, as the time from a heartbeat to a RequestVote.
func (t *trial) deliver(from, to *trialServer, call rpc) bool {
	// The course allows ten heartbeats in a second, so a shorter wait is no timeout, but a bug.
	if waited := time.Since(from.lastHeartbeat); kindOf(call.method) == ww.RequestVote &&
		!from.lastHeartbeat.IsZero() && waited > 100*time.Millisecond {
		t.timeouts = append(t.timeouts, waited)
		from.lastHeartbeat = time.Time{}
	}
	data := codec.LikeGob.Encode(call.arguments)
	time.Sleep(time.Millisecond)
	if from.isCutOff || to.isCutOff || to.raft == nil {
		time.Sleep(100 * time.Millisecond)
		return false
	} else if kindOf(call.method) != ww.RequestVote {
		to.lastHeartbeat = time.Now()
	}
	received, err := receive(to.raft, call.method, data)
	if err != nil {
		panic(err)
	}
	handled := make(chan struct{})
	go func() { received.handle(); close(handled) }()
	select {
	case <-handled:
		codec.LikeGob.Decode(codec.LikeGob.Encode(received.reply), call.reply)
		return true
	case <-time.After(time.Second): // two candidates may call each other with their locks held
		return false
	}
}

// run plays the rounds. It stops early if a round elects no leader, or if Snapshot panics.
func (t *trial) run() {
	for round, leader := 1, -1; round <= trialRounds; round++ {
		if leader = t.replaceLeader(leader); leader < 0 {
			return
		}
		// A command that is never applied costs ten seconds, so two such rounds are enough.
		for i := 0; i < 2 && t.tries("B") && (round <= 2 || t.commands > 0); i++ {
			t.agree(leader, fmt.Sprint("command ", round, " ", i))
		}
		if round == snapshotRound && t.commands > 0 && t.tries("D") && !t.takeSnapshots(leader) {
			return
		}
		for i := range t.servers {
			t.samples = append(t.samples, t.sampleOf(&t.servers[i], leader))
		}
	}
}

// replaceLeader cuts the old leader off until there is another one, and returns that, or -1.
func (t *trial) replaceLeader(old int) int {
	if old >= 0 {
		t.servers[old].isCutOff = true
		await(func() bool { return t.leader() >= 0 })
		t.servers[old].isCutOff = false
	}
	time.Sleep(2 * time.Second) // the old leader may cause one more election
	await(func() bool { return t.leader() >= 0 })
	return t.leader()
}

func (t *trial) leader() int {
	for i := range t.servers {
		if _, isLeader := t.servers[i].raft.GetState(); isLeader && !t.servers[i].isCutOff {
			return i
		}
	}
	return -1
}

// agree proposes a command, and counts it if all servers apply it.
func (t *trial) agree(leader int, command string) {
	t.servers[leader].raft.Start(command)
	isAppliedByAll := func() bool {
		return t.servers[0].command == command && t.servers[1].command == command &&
			t.servers[2].command == command
	}
	if await(isAppliedByAll) {
		t.commands++
	}
}

// takeSnapshots returns false after a panic, with which some students mark unfinished code.
func (t *trial) takeSnapshots(leader int) bool {
	defer func() {
		if reason := recover(); reason != nil {
			fmt.Fprint(os.Stderr, prefix, "Snapshot panics: ", reason)
		}
	}()
	before := t.sampleOf(&t.servers[leader], leader)
	for i := range t.servers {
		t.servers[i].raft.Snapshot(t.servers[i].commandIndex, []byte("snapshot"))
	}
	if await(func() bool { return len(t.servers[leader].disk.snapshot) > 0 }) {
		t.snapshot = &before
		time.Sleep(time.Second) // some solutions cut their logs in the background
	}
	return true
}

func (t *trial) sampleOf(s *trialServer, leader int) sample {
	taken := sample{values: map[string]int{}, leader: leader, commands: t.commands,
		hasSnapshot: t.snapshot != nil}
	taken.term, taken.isLeader = s.raft.GetState()
	for _, candidate := range t.fields {
		taken.values[candidate.name] = candidate.number(reflect.ValueOf(s.raft), taken.term)
	}
	return taken
}

// await returns false if the condition isn't true within ten seconds.
func await(condition func() bool) bool {
	for end := time.Now().Add(10 * time.Second); !condition() && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}
	return condition()
}
