// How the two ends of a stream exchange segments.

package tcp

import "sort"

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
		t.emit(flagProbe, t.acknowledged, least(t.sent, t.acknowledged+probeSize))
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
	g := t.header(flags)
	if g.position = from; from < to {
		g.data = t.output[from-t.acknowledged : least(to, t.written)-t.acknowledged]
		if to > t.written {
			g.flags |= flagFIN
		}
	}
	if t.phase != established {
		g.flags |= flagSYN
	} else if t.received < t.peerSent {
		g.flags |= flagGap
	}
	t.mustSendNow, t.ackOwedSince, t.advertisedLimit = false, never, g.limit
	t.link.outbox = append(t.link.outbox, g)
}

func (t *stream) isTargetOf(g *segment) bool {
	if t.phase == dialing {
		return g.to == t.id
	}
	return t.phase != ended && g.from == t.peerID && (g.to == t.id || g.to == 0)
}

func (t *stream) receive(g *segment, now instant) {
	if g.has(flagRST) {
		t.wasReset()
		return
	}
	t.heardAt = now
	t.mustSendNow = t.mustSendNow || g.has(flagSYN|flagProbe)
	if t.phase == dialing {
		t.phase, t.peerID = established, g.from
	} else if t.phase == accepting && !g.has(flagSYN) {
		t.phase = established
		t.listener.offer(t)
	}
	if t.phase != established {
		return
	}
	t.takeAcknowledgment(g, now)
	if len(g.data) > 0 || g.has(flagFIN) {
		t.ackOwedSince = least(t.ackOwedSince, now)
		t.takeInOrder(g)
	}
	if t.isOrphan && t.input.Len() > 0 {
		t.abort()
	}
	t.endIfDone()
	t.wake()
}

func (t *stream) takeAcknowledgment(g *segment, now instant) {
	t.peerLimit, t.peerSent = greatest(t.peerLimit, g.limit), greatest(t.peerSent, g.sent)
	if g.received > t.acknowledged {
		t.output = t.output[least(g.received, t.written)-t.acknowledged:]
		t.acknowledged, t.next = g.received, greatest(t.next, g.received)
		t.triedAt, t.retries, t.rewoundAt = now, 0, 0
	}
	// Retransmit from the gap on. Each segment of the peer reports the gap until it is filled, so
	// this happens at most once in half a heartbeat.
	if g.has(flagGap) && g.received == t.acknowledged && now >= t.rewoundAt+t.stack.heartbeat/2 {
		t.next, t.rewoundAt = t.acknowledged, now
	}
}

func (t *stream) takeInOrder(g *segment) {
	if g.position > t.received {
		kept := *g
		kept.data = append([]byte(nil), g.data...)
		i := sort.Search(len(t.early), func(i int) bool { return t.early[i].position > g.position })
		t.early = append(t.early, kept)
		copy(t.early[i+1:], t.early[i:])
		t.early[i] = kept
		return
	}
	for t.takeData(g); len(t.early) > 0 && t.early[0].position <= t.received; t.early = t.early[1:] {
		t.takeData(&t.early[0])
	}
}

// takeData appends the part of a segment that hasn't arrived before to the input. REQUIRES:
// g.position <= t.received.
func (t *stream) takeData(g *segment) {
	if end := g.position + uint64(len(g.data)); end >= t.received {
		t.input.Write(g.data[t.received-g.position:])
		if t.received = end; g.has(flagFIN) {
			t.received, t.hasPeerClosed = end+1, true
		}
	}
}
