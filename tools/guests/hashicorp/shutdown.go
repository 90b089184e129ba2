// Ends a server, and checks that the library has really stopped.

package main

import (
	"time"

	"github.com/hashicorp/raft"
)

// Shutdown waits for the library's goroutines, and then closes the store.
func (s *server) Shutdown() {
	if s.Options["shutdown"] == "busy" {
		s.awaitWork()
	}
	s.isStopping = true
	check(s.raft.Shutdown().Error())
	if s.Options["exit"] == "late" {
		s.linger()
	}
	if s.files != nil {
		check(s.files.Close())
	}
}

// awaitWork returns once the state machine is at work on a command, or after an election timeout.
// The log store is slow from now on, so the library may be in the middle of a step, too.
func (s *server) awaitWork() {
	atWork := make(chan struct{})
	s.machine.atWork, s.log.reads.isBusy = atWork, true
	select {
	case <-atWork:
	case <-time.After(s.ElectionTimeoutMin):
	}
}

// linger keeps the process alive after the library's shutdown, as in an application that has more
// to close. Requests still arrive. The library must leave the log, the snapshots, and the state
// machine alone, and no call may hang. Each poll outlasts a stall of the calling goroutine.
func (s *server) linger() {
	progress := func() [4]uint64 {
		return [...]uint64{s.log.first, s.log.last, s.snapshots.saved, s.machine.applied}
	}
	atShutdown := progress()
	for poll := 0; poll <= mostIdlePolls; poll++ {
		time.Sleep(s.HeartbeatInterval + s.LongestStall)
		s.requireAlways(progress() == atShutdown, "the library goes on after Shutdown")
		s.pollCalls(" hangs after Shutdown")
	}
}

// leaveAfterShutdown ends the process once the library has shut itself down.
func (s *server) leaveAfterShutdown() {
	shutdowns := make(chan raft.Observation, 1)
	isShutdown := func(o *raft.Observation) bool { return o.Data == raft.Shutdown && !s.isStopping }
	s.raft.RegisterObserver(raft.NewObserver(shutdowns, false, isShutdown))
	go func() {
		<-shutdowns
		time.Sleep(100 * time.Millisecond) // no process ends at once, so requests still arrive
		s.Leave()
	}()
}
