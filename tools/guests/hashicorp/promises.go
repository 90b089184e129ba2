// Checks promises of the library's API that Whitewater's checks of Raft can't see: calls return,
// and notifications are true. Most of this needs the option `promises checked`.

package main

import (
	"maps"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
)

// The adapter polls the library at this interval, and a promise counts as broken after this many
// polls. Only polls at which the library is idle count, because a plain timeout would also expire
// for a slow disk or a paused process.
const pollInterval, mostIdlePolls = 400 * time.Millisecond, 4

// promises holds the state of the checks of the library's API.
type promises struct {
	areChecked  bool
	calls       []*openCall
	failedPolls map[string]int // by check of the API: the consecutive polls at which it failed

	// Whether the server leads according to each channel, and the state last seen by an Observer.
	byLeaderCh, byNotifyCh bool
	observedState          raft.RaftState
	// Whether it has won an election since the latest news of LeaderCh, or led at that time. A
	// brief leader moves LastContact before anybody has read that channel.
	isElected bool
	// The leader according to an Observer, and the followers of this server while it leads.
	observedLeader raft.ServerAddress
	observedPeers  map[raft.ServerID]bool
}

// An openCall is a call of the library whose future hasn't completed yet.
type openCall struct {
	name      string
	idlePolls int
}

// require ends the run with a finding unless isKept. The reason becomes the finding's ID.
func (s *server) require(isKept bool, reason string) {
	if !isKept && s.promises.areChecked {
		s.promises.areChecked = false
		breakPromise(s.Node, reason)
	}
}

// requireAlways is like require, but doesn't depend on the option `promises`.
func (s *server) requireAlways(isKept bool, reason string) {
	if !isKept {
		breakPromise(s.Node, reason)
	}
}

func breakPromise(n *sim.Node, reason string) { n.Fail("broken promise: " + reason) }

// await makes a call and waits for its future. Meanwhile, checkCalls fails the run if the call
// hangs on a server that doesn't lead. On a leader, it may take any time.
func (s *server) await(name string, call func() raft.Future) error {
	p, open := &s.promises, &openCall{name: name}
	p.calls = append(p.calls, open)
	err := call().Error()
	p.calls = slices.DeleteFunc(p.calls, func(other *openCall) bool { return other == open })
	return err
}

// checkPromises starts the goroutines that follow the library's notifications, and that regularly
// check them and the open calls.
func (s *server) checkPromises() {
	p := &s.promises
	p.areChecked, p.failedPolls = true, map[string]int{}
	p.observedPeers = map[raft.ServerID]bool{}
	s.raft.RegisterObserver(raft.NewObserver(nil, false, s.observe))
	go s.followLeaderCh()
	go func() {
		for s.raft.State() != raft.Shutdown {
			applied := s.machine.applied
			time.Sleep(pollInterval)
			if s.answersAtOnce() {
				s.checkNotifications()
				s.checkCalls(s.machine.isWaiting || s.machine.applied != applied)
				go s.callNeedlessly()
			}
		}
	}()
}

// observe records each observation, and checks that a non-voter campaigns only after a TimeoutNow.
// It is an Observer's filter, so it runs in the goroutine that has made the change.
func (s *server) observe(o *raft.Observation) bool {
	p := &s.promises
	switch news := o.Data.(type) {
	case raft.RaftState:
		p.observedState, p.isElected = news, p.isElected || news == raft.Leader
		clear(p.observedPeers) // a leader that steps down reports no removals
		s.require(news != raft.Candidate || s.hasVote(s.ID) || s.traffic.openTimeoutNows > 0,
			"a server without a vote stands for election")
	case raft.LeaderObservation:
		p.observedLeader = leaderIn(news)
	case raft.PeerObservation:
		if p.observedPeers[news.Peer.ID] = true; news.Removed {
			delete(p.observedPeers, news.Peer.ID)
		}
	}
	return false
}

// hasObservedPeers returns true if the PeerObservations add up to the other members.
func (s *server) hasObservedPeers() bool {
	others := map[raft.ServerID]bool{}
	for _, member := range *serversOf(s.raft) {
		if idOf(member.ID) != s.ID {
			others[member.ID] = true
		}
	}
	return maps.Equal(others, s.promises.observedPeers)
}

// answersAtOnce returns true if the library's main goroutine is idle. To find out, it asks for an
// invalid bootstrap, which every state refuses, and checks that no simulated time has passed.
func (s *server) answersAtOnce() bool {
	asked := time.Now()
	err := s.raft.BootstrapCluster(raft.Configuration{}).Error()
	s.require(err != nil, "a bootstrap without servers has succeeded")
	return err != raft.ErrRaftShutdown && time.Since(asked) == 0
}

// checkNotifications compares what the library's channels, observers, and getters say with its
// state. They may lag behind for a moment, so only a lasting difference fails the run.
func (s *server) checkNotifications() {
	p, state := &s.promises, s.raft.State()
	s.requireSoon(p.byLeaderCh == (state == raft.Leader), "LeaderCh contradicts State")
	s.requireSoon(p.byNotifyCh == (state == raft.Leader), "NotifyCh contradicts State")
	s.requireSoon(p.observedState == state, "the latest observation contradicts State")
	s.requireSoon(p.observedLeader == *leaderOf(s.raft), "the observed leader is wrong")
	s.requireSoon(state != raft.Leader || s.hasObservedPeers(), "the observed peers are wrong")
	s.requireSoon((idOf(s.raft.Leader()) == s.ID) == (state == raft.Leader),
		"Leader contradicts State")
	s.requireSoon(s.raft.Stats()["state"] == state.String(), "Stats contradict State")
	if latest := s.raft.GetConfiguration(); latest.Error() == nil {
		s.requireSoon(slices.Equal(latest.Configuration().Servers, *serversOf(s.raft)),
			"GetConfiguration differs from the members in use")
	}
}

// requireSoon is like require, but fails only after mostIdlePolls failures in a row, because a
// notification may still be on its way. A busy listener starts the count again: if n1 wins and
// loses several terms, each poll can come while the listener still works on the previous value.
func (s *server) requireSoon(isKept bool, reason string) {
	polls := s.promises.failedPolls
	polls[reason]++
	if isKept || s.listeners.busy > 0 {
		polls[reason] = 0
	}
	s.require(polls[reason] < mostIdlePolls, reason)
}

// checkCalls fails the run if a call stays open for mostIdlePolls on a server that doesn't lead.
// Polls don't count while the state machine is busy, because it may yet answer the call.
func (s *server) checkCalls(isApplying bool) {
	if !isApplying && s.raft.State() != raft.Leader {
		s.pollCalls(" does not return")
	}
}

// pollCalls counts a poll against each open call. `complaint` follows the call's name in a failure.
func (s *server) pollCalls(complaint string) {
	for _, open := range s.promises.calls {
		open.idlePolls++
		s.require(open.idlePolls < mostIdlePolls, open.name+complaint)
	}
}
