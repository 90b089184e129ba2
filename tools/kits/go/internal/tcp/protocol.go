// How the two ends of a stream exchange segments.

//go:build go1.27

package tcp

import (
	"slices"
	"sort"
)

// probeSize is the most bytes that a retransmission repeats, because it is probably lost in a
// partition, too. If it arrives, the peer asks for the rest.
const probeSize = 4 << 10

// finalPosition returns the end of all that was written. A FIN counts as one more byte.
func (t *stream) finalPosition() uint64 {
	if t.hasShutWrite {
		return t.written + 1
	}
	return t.written
}

// sendable returns the position up to which the peer's window allows sending. A FIN needs no room.
func (t *stream) sendable() uint64 {
	if t.written > t.peerLimit {
		return t.peerLimit
	}
	return t.finalPosition()
}

// limit returns the end of this stream's receive window.
func (t *stream) limit() uint64 { return t.received - uint64(t.input.Len()) + window }

// isWaiting returns true during the handshake, and while written data or a FIN is unacknowledged.
func (t *stream) isWaiting() bool {
	return t.phase != established || t.acknowledged < t.finalPosition()
}

func (t *stream) beginWaiting() {
	if !t.isWaiting() {
		now := clock()
		t.waitsSince, t.triedAt, t.retries = now, now, 0
	}
}

func (t *stream) header(flags uint64) segment {
	return segment{flags: flags, from: t.id, to: t.peerID, source: t.local, target: t.remote,
		sent: t.sent, received: t.received, limit: t.limit()}
}

// transmit adds the stream's probes, data, and acknowledgments to the outbox. It includes those
// that could still wait, because a message to the peer leaves anyway.
func (t *stream) transmit(now instant) {
	due := t.nextProbe()
	if t.retries > 0 && t.isWaiting() { // retry early, so that a link's streams share a message
		due -= t.retryDelay() / 2
	}
	if due <= now {
		// This is the first keep-alive probe since the peer was last heard.
		if !t.isWaiting() && t.triedAt <= t.heardAt {
			t.waitsSince = now
		}
		t.triedAt, t.retries = now, t.retries+1
		t.emit(flagProbe, t.acknowledged, min(t.sent, t.acknowledged+probeSize))
	}
	if from, to := t.next, t.sendable(); from < to || t.mustSendNow || t.ackOwedSince != never {
		t.next, t.sent = to, to
		t.emit(0, from, to)
	}
	t.endIfDone()
}

// endIfDone ends the stream once both sides have closed and all is acknowledged. There is no
// TIME-WAIT. If the last acknowledgment is lost, the peer's next try gets a reset, which does no
// harm, because both ends have all data.
func (t *stream) endIfDone() {
	if t.hasPeerClosed && t.hasShutWrite && !t.isWaiting() && t.ackOwedSince == never {
		t.phase = ended
	}
}

// emit adds a segment with the output between two positions to the outbox.
func (t *stream) emit(flags, from, to uint64) {
	seg := t.header(flags)
	seg.position = from
	if from < to {
		seg.data = t.output[from-t.acknowledged : min(to, t.written)-t.acknowledged]
		if to > t.written {
			seg.flags |= flagFIN
		}
	}
	if t.phase != established {
		seg.flags |= flagSYN
	} else if t.received < t.peerSent {
		seg.flags |= flagGap
	}
	t.mustSendNow, t.ackOwedSince, t.advertisedLimit = false, never, seg.limit
	t.link.outbox = append(t.link.outbox, seg)
}

func (t *stream) isTargetOf(seg *segment) bool {
	if t.phase == dialing {
		return seg.to == t.id
	}
	return t.phase != ended && seg.from == t.peerID && (seg.to == t.id || seg.to == 0)
}

// receive handles a segment from the peer: it advances the handshake, takes the acknowledgment and
// the data, and wakes the goroutines that wait for this stream.
func (t *stream) receive(seg *segment, now instant) {
	if seg.has(flagRST) {
		t.wasReset()
		return
	}
	t.heardAt = now
	t.mustSendNow = t.mustSendNow || seg.has(flagSYN|flagProbe)
	if t.phase == dialing {
		t.phase, t.peerID = established, seg.from
	} else if t.phase == accepting && !seg.has(flagSYN) {
		t.phase = established
		t.listener.offer(t)
	}
	if t.phase != established {
		return
	}
	t.takeAcknowledgment(seg, now)
	if len(seg.data) > 0 || seg.has(flagFIN) {
		t.ackOwedSince = min(t.ackOwedSince, now)
		t.takeInOrder(seg)
	}
	if t.isOrphan && t.input.Len() > 0 {
		t.abort()
	}
	t.endIfDone()
	t.wake()
}

// takeAcknowledgment drops the output that the peer has received, and notes the peer's window. If
// the peer reports a gap, sending starts again there.
func (t *stream) takeAcknowledgment(seg *segment, now instant) {
	t.peerLimit, t.peerSent = max(t.peerLimit, seg.limit), max(t.peerSent, seg.sent)
	if seg.received > t.acknowledged {
		t.output = t.output[min(seg.received, t.written)-t.acknowledged:]
		t.acknowledged, t.next = seg.received, max(t.next, seg.received)
		t.triedAt, t.retries, t.rewoundAt = now, 0, 0
	}
	// Retransmit from the gap on. Each segment of the peer reports the gap until it is filled, so
	// this happens at most once in half a heartbeat.
	reportsCurrentGap := seg.has(flagGap) && seg.received == t.acknowledged
	if reportsCurrentGap && now >= t.rewoundAt+t.stack.heartbeat/2 {
		t.next, t.rewoundAt = t.acknowledged, now
	}
}

// takeInOrder appends a segment's data to the input, followed by that of any early segments that
// now fit. A segment that comes after a gap is kept until the gap is filled.
func (t *stream) takeInOrder(seg *segment) {
	if seg.position > t.received {
		kept := *seg
		kept.data = append([]byte(nil), seg.data...)
		isLater := func(i int) bool { return t.early[i].position > seg.position }
		t.early = slices.Insert(t.early, sort.Search(len(t.early), isLater), kept)
		return
	}
	t.takeData(seg)
	for len(t.early) > 0 && t.early[0].position <= t.received {
		t.takeData(&t.early[0])
		t.early = t.early[1:]
	}
}

// takeData appends the part of a segment that hasn't arrived before to the input. REQUIRES:
// seg.position <= t.received.
func (t *stream) takeData(seg *segment) {
	if end := seg.position + uint64(len(seg.data)); end >= t.received {
		t.input.Write(seg.data[t.received-seg.position:])
		t.received = end
		if seg.has(flagFIN) {
			t.received, t.hasPeerClosed = end+1, true
		}
	}
}
