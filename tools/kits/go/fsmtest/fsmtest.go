//go:build go1.27

// Package fsmtest checks a state machine of hashicorp/raft from `go test`. It needs no cluster, and
// no change to the FSM.
//
//	func TestBank(t *testing.T) {
//		fsmtest.Check(t, fsmtest.Service[*Bank]{
//			New:      func(*testing.T) *Bank { return NewBank() },
//			Commands: rapid.SliceOfBytesMatching(`(deposit|withdraw) [ab] [1-9]`),
//			Digest:   func(b *Bank) string { return fmt.Sprint(b.balances) },
//		})
//	}
//
// [Check] draws random logs. One object, the reference, applies each log without ever restoring a
// snapshot. These twins must give the same answers, and reach the same digests:
//
//   - a new object that restores the snapshot from before a call, and then applies that call;
//   - a used object that has missed earlier calls, and does the same;
//   - an object that applies the whole log at once, as one batch if it is a [raft.BatchingFSM].
//
// Persist runs only after the next Apply, as it may in a busy server. If that Apply waits for the
// snapshot's lock, the test loses one Timeout, and then calls Persist first. Apply may keep log.Data,
// but must not change it. Answers are compared as text, which follows pointers, sorts maps, and
// uses Error and String methods.
//
// # Time
//
// An FSM must take the time from its command, or from the entry's AppendedAt if the log store keeps
// that. This stamp can go backward when the term changes. The reference's wall clock follows the
// stamps, which begin in 2030, but the twins live in 2000 and in 2200. So an FSM fails if its state
// or its answers depend on [time.Now] or on a timer. It may still log the time, and run tickers.
// Its clock stands still while it computes, so most durations that it measures are zero.
//
// Each object lives in its own bubble of [testing/synctest]. Objects must therefore share no
// channels or timers, and their goroutines must not wait for the network or for signals.
//
// # Large states
//
// Once snapshots exceed about 64 KB, twins restore them for only a sample of the calls, and the
// test's log says so. At 10 MB, that is about 25 calls of a default test.
//
// # Flags
//
// The flags of [rapid] apply: -rapid.checks is the number of logs (100), and -rapid.steps is their
// average length (30). Rapid saves a failure in testdata/rapid, and tries it first in later runs.
package fsmtest

import (
	"cmp"
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"pgregory.net/rapid"
)

// Service describes the FSM under test. New, Commands, and Digest are required.
type Service[F raft.FSM] struct {
	// New returns an FSM in its initial state. Its argument lasts as long as that object, so use
	// this t, and not the test's, for t.TempDir, t.Context, and a t.Cleanup that closes the FSM.
	New func(t *testing.T) F

	// Commands generates the Data of one entry. Use few keys, so that commands affect each other.
	// The shrinker removes calls, so Apply must accept the commands in any order.
	Commands *rapid.Generator[[]byte]

	// Digest returns equal text for equal states. Build it from the FSM's fields and not from its
	// snapshot, or it misses whatever the snapshot misses. [fmt.Sprint] sorts maps, but prints
	// nested pointers as addresses; JSON follows them.
	Digest func(F) string

	// Model returns the Apply function of a new, simple specification, whose answers must match.
	Model func() func(*raft.Log) any

	// Invariant returns an error if the state is invalid. It runs after each call.
	Invariant func(F) error

	// Describe returns a command as text for reports. The default quotes its bytes.
	Describe func(command []byte) string

	// UpgradeFrom is like New, but returns the previous version. An F that restores that version's
	// snapshot must equal an F that has applied the log, in its digest and in its next answer. The
	// previous version's own answers are never compared.
	UpgradeFrom func(t *testing.T) raft.FSM

	// IsNewCommand reports whether the previous version lacks a command, and so must never get it.
	IsNewCommand func(command []byte) bool

	// CanRollBack says that the previous version can restore F's snapshots until the first new
	// command. Upgrading again must then show that nothing was lost. This needs UpgradeFrom.
	CanRollBack bool

	// MaxPause is the longest time between two stamps; most pauses are far shorter. The default is
	// an hour. Raise it for long leases. Lower it if a fast ticker makes the test slow.
	MaxPause time.Duration

	// Timeout is the real time that one object may take for one log. The default is 20 s.
	Timeout time.Duration
}

// Check tests the service with random logs. If one fails, Check shrinks it, reports the calls and
// the likely cause, and ends the test. A test also fails if it has checked nothing.
//
// An endless loop isn't shrunk, and keeps running until the process exits, because Go can't stop a
// goroutine.
func Check[F raft.FSM](t *testing.T, service Service[F]) {
	t.Helper()
	if service.New == nil || service.Commands == nil || service.Digest == nil {
		t.Fatal("fsmtest: set New, Commands, and Digest")
	} else if service.UpgradeFrom == nil && (service.IsNewCommand != nil || service.CanRollBack) {
		t.Fatal("fsmtest: IsNewCommand and CanRollBack need the previous version in UpgradeFrom")
	}
	s := &search[F]{Service: service, t: t}
	rapid.Check(t, s.try)
	if !s.hasEvidence {
		t.Fatal("fsmtest: the test is vacuous, because no call changed the digest, or all were new.",
			"Make Commands generate what each version accepts, and Digest cover the whole state.")
	} else if s.skipped > 0 {
		t.Logf("fsmtest: snapshots are large, so twins skipped %d of %d calls", s.skipped, s.calls)
	}
}

// A search is the state of one call of Check.
type search[F raft.FSM] struct {
	Service[F]
	t                     *testing.T
	calls, skipped, spent int       // spent counts the bytes of snapshots
	hasEvidence           bool      // a call has changed the digest, or met the model
	blocksApply           bool      // a snapshot may make Apply wait
	smallest              *trial[F] // the latest that has failed
	lastCall              int       // after which the shrinker may only remove calls
}

// try draws a log, and fails if the service does.
//
// Rapid runs a failing log twice, and gives up on it as flaky if the results differ. But an FSM
// that depends on the order of a map fails only now and then, and that is the bug to report. So a
// log that has failed once fails again without being run. After an FSM got stuck, no other log
// runs, because each could cost a timeout and a processor.
func (s *search[F]) try(t *rapid.T) {
	next := &trial[F]{search: s}
	rapid.Custom(next.drawLog).Draw(t, "calls")
	// If a snapshot holds a lock until Release, Apply waits for it, and Persist has to come first.
	for s.smallest == nil && next.run() == stuck && !s.blocksApply {
		s.blocksApply, next = true, &trial[F]{search: s, log: next.log}
	}
	if s.smallest == nil && next.failure != "" {
		// Rapid reports and saves a failure only after shrinking it, and the test may be stopped.
		report := next.report() + "\nShrinking it."
		timer := time.AfterFunc(time.Second, func() { fmt.Println(report) })
		s.t.Cleanup(func() { timer.Stop() })
		s.smallest, s.lastCall = next, s.calls+10_000
	} else if s.smallest != nil && s.smallest.failure != stuck &&
		(s.calls < s.lastCall || len(next.log) < len(s.smallest.log)) && next.run() != "" {
		s.smallest = next
	}
	if s.smallest != nil && reflect.DeepEqual(next.log, s.smallest.log) {
		t.Log(s.smallest)
		t.Fatal("the FSM fails")
	}
}

// drawLog draws the trial's log, which shrinks toward few calls in one term without pauses. It
// returns only the length, because rapid prints each byte of what it has drawn.
func (t *trial[F]) drawLog(rt *rapid.T) int {
	// The previous version drops out at the first new command. If those are common, it would only
	// ever see tiny states, so a log begins with some old commands.
	oldCalls := rapid.IntRange(0, 30).Draw(rt, "old calls")
	// Rapid prefers small numbers, so about half of the pauses are shorter than a second.
	pauses := rapid.Int64Range(0, cmp.Or(t.MaxPause, time.Hour).Milliseconds())
	entry := raft.Log{Index: 1, Term: 1, AppendedAt: present}
	t.log = nil // rapid starts over if Commands gives up
	rt.Repeat(map[string]func(*rapid.T){"call": func(rt *rapid.T) {
		entry.Data = t.Commands.Draw(rt, "command")
		pause := time.Duration(pauses.Draw(rt, "pause")) * time.Millisecond
		// A new leader appends a no-op, which an FSM never sees. Its clock may be behind.
		if rapid.IntRange(0, 15).Draw(rt, "election") >= 12 {
			entry.Term, entry.Index = entry.Term+1, entry.Index+1
			pause *= rapid.SampledFrom([]time.Duration{1, -1}).Draw(rt, "direction")
		}
		if len(t.log) >= oldCalls || !t.isNew(entry) {
			entry.AppendedAt = entry.AppendedAt.Add(pause)
			t.log = append(t.log, entry)
			entry.Index++
		}
	}})
	return len(t.log)
}

func (t *trial[F]) isNew(e raft.Log) bool { return t.IsNewCommand != nil && t.IsNewCommand(e.Data) }
