//go:build go1.27

// Package tcp gives a simulated server the TCP sockets of Linux. It answers their system calls, so
// Go's own package net runs above it, with its types and errors. Streams travel as Whitewater's
// messages, which may be lost, delayed, duplicated, and reordered.
//
// Each message and each timer that fires costs a round trip to the harness. So an event sends at
// most one message to each peer, acknowledgments wait for such a message, and all streams share
// one timer. Only one goroutine of a server runs at a time, so nothing here needs a lock.
package tcp

import (
	"slices"
	"syscall"
	"time"
)

// Stack holds the sockets of one start of a server. Its exported methods never block. Call Receive,
// PeerEnded, and Flush only while the server's clock and scheduler are active.
type Stack struct {
	self      uint64
	send      func(to uint64, message []byte, text func() string)
	heartbeat time.Duration

	descriptors    map[int]*descriptor
	lastDescriptor int
	bound          []*socket // the sockets that have a port
	lastPort       uint16

	links  []*link
	lastID uint64 // the latest stream ID; its upper half is the server's incarnation

	timer *time.Timer
	alarm instant // when the timer fires, or never
}

// A link holds the streams to one machine, which may be this one.
type link struct {
	peer    uint64
	streams []*stream
	outbox  []segment
}

// New returns a stack without sockets. Only Flush calls send. text describes a message for traces.
func New(self, incarnation uint64,
	send func(to uint64, message []byte, text func() string)) *Stack {
	return &Stack{self: self, send: send, heartbeat: usualHeartbeat, alarm: never,
		descriptors: map[int]*descriptor{}, lastDescriptor: lowestDescriptor,
		lastPort: highestPort, lastID: incarnation << 32}
}

// Receive handles a message of another stack. It keeps no reference to it.
func (s *Stack) Receive(from uint64, message []byte) {
	for l, now := s.linkTo(from), clock(); len(message) > 0; {
		var seg segment
		seg, message = decode(message, from, s.self)
		s.dispatch(l, &seg, now)
	}
}

// PeerEnded resets the streams to a process that has ended. A stream that is still dialing is
// spared, because the notice may be late, and the peer's next process may already listen.
func (s *Stack) PeerEnded(peer, incarnation uint64) {
	for _, conn := range s.linkTo(peer).streams {
		if conn.phase != dialing && conn.peerID>>32 == incarnation {
			conn.wasReset()
		}
	}
}

// Flush sends what is due, and sets the timer. Call it at the end of each event. It wakes nobody.
func (s *Stack) Flush() {
	now, next := clock(), never
	for _, l := range s.links {
		if l.peer == s.self {
			continue
		}
		l.collect(now)
		if len(l.outbox) > 0 {
			message := encode(l.outbox)
			l.outbox = l.outbox[:0]
			s.send(l.peer, message, func() string { return describe(message) })
		}
		for _, conn := range l.streams {
			next = min(next, conn.nextSegment(), conn.expiry())
		}
	}
	s.setAlarm(next, now)
}

// deliverLocally passes segments between the streams within this machine until all are quiet. That
// takes no time and meets no faults, so these streams need no timer.
func (s *Stack) deliverLocally() {
	l, now := s.linkTo(s.self), clock()
	for l.collect(now); len(l.outbox) > 0; l.collect(now) {
		for i := 0; i < len(l.outbox); i++ { // dispatch may append resets
			s.dispatch(l, &l.outbox[i], now)
		}
		l.outbox = l.outbox[:0]
	}
}

func (s *Stack) linkTo(peer uint64) *link {
	for _, l := range s.links {
		if l.peer == peer {
			return l
		}
	}
	s.links = append(s.links, &link{peer: peer})
	return s.links[len(s.links)-1]
}

// collect fills the outbox, and forgets the streams that have ended. If one segment is due, those
// that could still wait go with it.
func (l *link) collect(now instant) {
	isDue := len(l.outbox) > 0
	for _, conn := range l.streams {
		isDue = isDue || conn.nextSegment() <= now
	}
	for _, conn := range l.streams {
		if isDue && conn.phase != ended {
			conn.transmit(now)
		}
	}
	l.streams = slices.DeleteFunc(l.streams, func(conn *stream) bool { return conn.phase == ended })
}

// dispatch passes a segment to its stream. Without one, a dialer's segment for a listening port
// begins a new stream, and any other gets a reset, unless it is a reset itself.
func (s *Stack) dispatch(l *link, seg *segment, now instant) {
	for _, conn := range l.streams {
		if conn.isTargetOf(seg) {
			conn.receive(seg, now)
			return
		}
	}
	if seg.has(flagRST) {
		return
	}
	listener := s.listenerAt(seg.target)
	if seg.to != 0 || listener == nil {
		l.outbox = append(l.outbox, seg.resetReply())
		return
	}
	accepted := &socket{stack: s, local: seg.target, options: listener.options.clone()}
	conn := accepted.newStream(l, seg.source)
	conn.phase, conn.peerID, conn.listener = accepting, seg.from, listener
}

func (s *Stack) setAlarm(next, now instant) {
	switch {
	case next == s.alarm:
	case next == never:
		s.timer.Stop()
	case s.timer == nil:
		s.timer = time.AfterFunc(next-now, s.expire)
	default:
		s.timer.Reset(next - now)
	}
	s.alarm = next
}

// expire gives up on peers that have been silent for too long. Flush does the timer's other work.
func (s *Stack) expire() {
	s.alarm = never
	now := clock()
	for _, l := range s.links {
		for _, conn := range l.streams {
			if l.peer != s.self && conn.expiry() <= now {
				conn.end(syscall.ETIMEDOUT)
			}
		}
	}
}
