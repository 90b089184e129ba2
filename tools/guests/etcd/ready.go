// The loop that the library's documentation asks for: save, send, apply, advance.

package main

import (
	"slices"
	"time"
)

// work handles Readys, finished writes, and batches that are due, until none is left.
func (s *server) work() {
	for !s.hasFailed && !s.isBusy() {
		switch {
		case !s.awaitsAdvance && s.node.HasReady():
			s.handleReady()
		case s.disk.hasDurableWrite():
			s.idleReadys = 0
			s.afterSave(takeFirst(&s.disk.writes))
		case len(s.batches) > 0 && s.batches[0].due <= s.now:
			s.applyNextBatch()
		default:
			return
		}
	}
}

// gatherEventsFrom postpones all work for a quarter of a tick. The library gets the events of that
// time before it hears of a finished save, and sums them up in one Ready. If the clock is frozen,
// that time would never pass, so it postpones nothing.
func (s *server) gatherEventsFrom(now time.Duration) {
	if now > s.now && s.busyUntil <= s.now {
		s.busyUntil = now + s.tickInterval/4
	}
}

// isAheadOfReady returns true if the library may have changed since the latest Ready.
func (s *server) isAheadOfReady() bool { return s.awaitsAdvance || s.isBusy() }

func takeFirst[T any](queue *[]T) T {
	first := (*queue)[0]
	if len(*queue) == 1 {
		*queue = (*queue)[:0] // keeps the memory, so the next append doesn't allocate
	} else {
		*queue = (*queue)[1:]
	}
	return first
}

// handleReady takes one Ready from the library, and begins its write. The messages and the
// committed entries go with that write. Only a leader may send beside its save, if an option says
// so.
func (s *server) handleReady() {
	ready := s.node.Ready()
	s.logReady(&ready)
	s.checkReady(&ready)
	s.reportBriefLeadership(&ready)
	if ready.SoftState != nil {
		s.soft = *ready.SoftState
	}
	s.serveReads(ready.ReadStates)
	if s.isAsync {
		s.dispatch(ready.Messages)
		return
	}

	s.noteProgress()
	s.awaitsAdvance, s.ready = true, ready
	w := write{
		state:     ready.HardState,
		entries:   ready.Entries,
		snapshot:  pointerTo(ready.Snapshot),
		mustSync:  ready.MustSync,
		messages:  ready.Messages,
		committed: ready.CommittedEntries,
	}
	if s.sendsBesideSave && s.leads() && s.disk.hasTermOf(ready.HardState) {
		s.send(w.messages)
		w.messages = nil
	}
	if s.appliesBesideSave && w.commitsOnlySavedEntries() {
		s.applySoon(batch{entries: w.committed})
		w.isApplying = true
	}
	s.save(w)
}

func (s *server) save(w write) {
	if isDone := s.disk.begin(&w); isDone {
		s.afterSave(w)
	}
}

func (s *server) afterSave(w write) {
	if !s.disk.publishesEarly {
		s.disk.publish(&w)
	}
	if w.hasSnapshot() {
		s.restore(w.snapshot)
	}
	s.send(w.messages)
	if !s.isAsync {
		s.applyAndAdvance(&w)
	}
	s.proposeBatch()
}

// applyAndAdvance ends a Ready. The library allows Advance while entries are still being applied.
// But it then takes a change of members for applied, which is unsafe. So the application goes that
// far only after the operation advance-early, and only if the state machine is slow.
func (s *server) applyAndAdvance(w *write) {
	if len(w.committed) == 0 {
		s.advance()
		return
	}
	skipsChanges := s.now < s.earlyUntil && s.ApplyDelay() > 0
	isEarly := s.advancesEarly && (skipsChanges || !slices.ContainsFunc(w.committed, isChange))
	last := batch{endsReady: !isEarly}
	if !w.isApplying {
		last.entries = w.committed
	}
	s.applySoon(last)
	if isEarly {
		s.advance()
	}
}

func (s *server) advance() {
	s.awaitsAdvance = false
	s.node.Advance(s.ready)
}
