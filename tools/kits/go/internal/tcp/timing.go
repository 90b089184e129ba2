// When a stream acknowledges, retransmits, probes, and gives up.

//go:build go1.27

package tcp

import (
	"math"
	"time"
)

// An instant is the time since 1970 on the server's clock.
type instant = time.Duration

const atOnce, never instant = 0, math.MaxInt64

func clock() instant { return instant(time.Now().UnixNano()) }

// Linux gives up after these times of silence, with its default settings.
const (
	handshakeTimeout = 127 * time.Second
	dataTimeout      = 925 * time.Second
	orphanTimeout    = 60 * time.Second
)

const usualHeartbeat = 50 * time.Millisecond

// SetHeartbeat adapts the delays to the interval of the server's heartbeats. With 100 ms or more,
// the first retransmission comes after 200 ms, as on Linux.
func (s *Stack) SetHeartbeat(interval time.Duration) {
	s.heartbeat = max(5*time.Millisecond, min(interval, 100*time.Millisecond))
}

// retryDelay returns the retransmission timeout, which doubles only once. Linux doubles it up to
// two minutes, so after a partition of 30 s, it may be silent for 20 s more. That would look like a
// cluster that doesn't recover.
func (t *stream) retryDelay() time.Duration {
	return 2 * t.stack.heartbeat << min(t.retries, 1)
}

// nextSegment returns when the stream must send, even if no other stream does.
func (t *stream) nextSegment() instant {
	switch {
	case t.phase == ended:
		return never
	case t.mustSendNow || t.next < t.sendable():
		return atOnce
	}
	return min(t.nextAcknowledgment(), t.nextProbe())
}

// nextAcknowledgment returns when a delayed ACK must leave. The delay is a little longer than a
// heartbeat interval, so the ACK can usually travel with the leader's next heartbeat. After a gap,
// it is only long enough for a reordered message to arrive.
func (t *stream) nextAcknowledgment() instant {
	switch {
	case t.ackOwedSince == never:
		return never
	case t.isLocal():
		return atOnce
	case t.received < t.peerSent:
		return t.ackOwedSince + t.stack.heartbeat/8
	}
	return t.ackOwedSince + t.stack.heartbeat*5/4
}

// nextProbe returns the time for a retransmission, or for a probe of a full window or an idle peer.
func (t *stream) nextProbe() instant {
	switch settings := &t.options; {
	case t.isLocal():
	case t.isWaiting():
		return t.triedAt + t.retryDelay()
	case settings.keepsAlive && t.triedAt > t.heardAt:
		return t.triedAt + settings.interval
	case settings.keepsAlive:
		return t.heardAt + settings.idle
	}
	return never
}

// expiry returns when the stream times out, unless it hears from its peer.
func (t *stream) expiry() instant {
	switch settings, since := &t.options, max(t.heardAt, t.waitsSince); {
	case t.phase == ended:
	case t.isWaiting() && settings.userTimeout > 0:
		return since + settings.userTimeout
	case t.phase != established:
		return since + handshakeTimeout
	case t.isOrphan:
		return since + orphanTimeout
	case t.isWaiting():
		return since + dataTimeout
	case !settings.keepsAlive || t.triedAt <= t.heardAt: // no probe is unanswered
	case settings.userTimeout > 0:
		return max(t.heardAt+settings.userTimeout, since+settings.interval)
	default:
		return since + settings.interval*time.Duration(settings.probeCount)
	}
	return never
}
