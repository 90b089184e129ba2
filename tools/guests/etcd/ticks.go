// The library's clock.
//
// Most ticks only increase a counter in the library. If each were a simulated event, they would
// make up most of a run. So the server sets its alarm to the first tick that can cause a timeout,
// and delivers the skipped ticks at its next event. The library still gets every tick, in the same
// order relative to its messages.

package main

import (
	"time"

	"go.etcd.io/raft/v3"
)

const ticksPerHeartbeat = 5

// catchUp delivers the ticks that have passed without an event. A server that was paused beyond its
// alarm misses the later ones, as with a time.Ticker.
func (s *server) catchUp() {
	for s.nextTick <= s.now && s.nextTick < s.alarm {
		s.tick()
	}
	s.nextTick = max(s.nextTick, s.now)
}

// wakeUp handles the event Tick, which also comes when other work is due, such as a batch.
func (s *server) wakeUp() {
	s.retryReads()
	if s.now >= s.alarm {
		s.tick()
	}
}

func (s *server) tick() {
	if stepped, ok := s.node.(*steppedNode); ok && s.nextTick < s.alarm {
		stepped.countIdleTick()
	} else {
		s.node.Tick()
	}
	s.nextTick += s.tickInterval
	s.proposeBatch()
	s.retrySnapshot()
	s.leaveJointConfiguration()
	s.reportLostSnapshots()
	s.makeLateReports()
	s.forgetSilentLeader()
}

// setAlarm sets s.alarm to the tick of the library's next heartbeat, quorum check, or election.
func (s *server) setAlarm() {
	inner := &s.inner
	left := *inner.randomizedElectionTimeout - *inner.electionElapsed
	if *inner.state == raft.StateLeader {
		untilQuorumCheck := *inner.electionTimeout - *inner.electionElapsed
		left = min(untilQuorumCheck, ticksPerHeartbeat-*inner.heartbeatElapsed)
		// A non-voter's timeout passes without an election.
	} else if left <= 0 && s.voterField(s.id) == 0 {
		left = *inner.electionTimeout
	}
	if s.now < s.eachTickUntil {
		left = 0
	}
	idleTicks := time.Duration(max(left-1, 0))
	s.alarm = s.nextTick + idleTicks*s.tickInterval
}
