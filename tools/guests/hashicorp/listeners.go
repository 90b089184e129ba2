// The goroutines with which the application listens to the library, and how slow they are.

package main

import (
	"time"

	"github.com/hashicorp/raft"
)

// One in this many notifications keeps a slow listener busy.
const oddsForListeners = 4

// listeners holds the state of the goroutines that receive from LeaderCh, NotifyCh, and observers.
type listeners struct {
	delays randomFaults
	busy   int // how many aren't receiving now, so that news may be waiting for them
}

// work keeps a listener busy after a notification, sometimes and only with `listeners slow`.
func (l *listeners) work(longest time.Duration) {
	l.busy++
	l.delays.delay(oddsForListeners, longest)
	l.busy--
}

// followLeaderCh records each value of LeaderCh. With `listeners slow`, it is slow after each one,
// because that can't delay the library, which promises to keep the latest value.
func (s *server) followLeaderCh() {
	p := &s.promises
	for p.byLeaderCh = range s.raft.LeaderCh() {
		s.traffic.noteContact()
		p.isElected = s.raft.State() == raft.Leader
		if s.Options["listeners"] == "slow" {
			s.listeners.busy++
			time.Sleep(s.ElectionTimeoutMin)
			s.listeners.busy--
		}
	}
}

// followLeadership records each notification of NotifyCh, and starts a new leader's barrier. It
// must never wait for the library, which blocks while the channel's buffer is full.
func (s *server) followLeadership(leadership <-chan bool) {
	for isLeader := range leadership {
		s.promises.byNotifyCh = isLeader
		if isLeader && s.Options["barrier"] == "on" {
			go s.passBarrier(*termOf(s.raft))
		}
		s.listeners.work(s.ElectionTimeoutMin * 2)
	}
}

// observeSlowly registers a blocking Observer. Whichever goroutine of the library makes an
// observation then waits until the listener has dealt with the previous one.
func (s *server) observeSlowly() {
	s.listeners.delays.begin()
	observations := make(chan raft.Observation)
	s.raft.RegisterObserver(raft.NewObserver(observations, true, nil))
	go func() {
		for range observations {
			s.listeners.work(s.ElectionTimeoutMin / 8)
		}
	}()
}
