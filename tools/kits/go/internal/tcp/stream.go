// One end of a connection, as its server sees it.

//go:build go1.27

package tcp

import (
	"bytes"
	"net/netip"
	"syscall"
)

// A writer blocks once its own buffer and the peer's window are full.
const sendBuffer, window = 1 << 20, 256 << 10

type phase int

const (
	dialing   phase = iota // SYN-SENT
	accepting              // SYN-RECEIVED
	established
	ended
)

type stream struct {
	*socket
	link       *link
	remote     netip.AddrPort
	id, peerID uint64
	phase      phase
	listener   *socket // the socket that accepts the stream after the handshake
	failure    errno   // the pending error; only one call reports it, as on Linux
	isOrphan   bool    // the server has closed the socket

	// Sending. Always acknowledged <= next <= sent.
	output                   []byte // the written bytes from position `acknowledged` on
	acknowledged, next, sent uint64
	written                  uint64 // the position after the last written byte
	peerLimit                uint64 // the end of the peer's receive window
	hasShutWrite             bool

	// The state of the receiving direction
	input              bytes.Buffer
	early              []segment // segments that came after a gap, by position
	received, peerSent uint64
	advertisedLimit    uint64 // the end of the receive window, as last sent
	hasShutRead        bool
	hasPeerClosed      bool

	// The state that decides when to acknowledge, retransmit, and probe
	mustSendNow  bool    // a segment must leave in this event
	ackOwedSince instant // since when an acknowledgment is due, or never
	waitsSince   instant // since when the stream waits for an answer
	heardAt      instant // when the latest segment arrived
	triedAt      instant // the start of the delay before the next probe
	rewoundAt    instant // the last retransmission after a reported gap
	retries      int
}

func (k *socket) newStream(l *link, remote netip.AddrPort) *stream {
	k.stack.lastID++
	now := clock()
	k.stream = &stream{socket: k, link: l, remote: remote, id: k.stack.lastID,
		mustSendNow: true, ackOwedSince: never, waitsSince: now, triedAt: now}
	l.streams = append(l.streams, k.stream)
	return k.stream
}

func (t *stream) isLocal() bool { return t.link.peer == t.stack.self }

// peek copies input, and leaves it there. Data that came before a reset can still be read.
func (t *stream) peek(buffer []byte) (int, errno) {
	switch {
	case t.input.Len() > 0 || t.hasPeerClosed:
		return copy(buffer, t.input.Bytes()), 0
	case t.phase == ended || t.hasShutRead:
		return 0, t.takeFailure()
	}
	return 0, syscall.EAGAIN
}

func (t *stream) read(buffer []byte) (int, errno) {
	count, err := t.peek(buffer)
	t.input.Next(count)
	if count > 0 && t.limit() >= t.advertisedLimit+window/2 {
		t.mustSendNow = true
	}
	return count, err
}

// write buffers as much of the data as fits, and returns that count. The segments leave at the end
// of the event.
func (t *stream) write(data []byte) (int, errno) {
	switch {
	case t.failure != 0:
		return 0, t.takeFailure()
	case t.phase == ended || t.hasShutWrite:
		return 0, syscall.EPIPE
	case !t.isWritable():
		return 0, syscall.EAGAIN
	}
	count := min(len(data), sendBuffer-len(t.output))
	if count > 0 {
		t.beginWaiting()
	}
	t.output = append(t.output, data[:count]...)
	t.written += uint64(count)
	return count, 0
}

func (t *stream) isReadable() bool {
	return t.input.Len() > 0 || t.hasPeerClosed || t.hasShutRead || t.phase == ended
}

func (t *stream) isWritable() bool {
	return t.phase == established && len(t.output) < sendBuffer ||
		t.hasShutWrite || t.phase == ended
}

func (t *stream) takeFailure() (err errno) {
	err, t.failure = t.failure, 0
	return err
}

func (t *stream) shutDown(how int) errno {
	if t.phase != established {
		return syscall.ENOTCONN
	}
	if how != syscall.SHUT_WR {
		t.hasShutRead = true
	}
	if how != syscall.SHUT_RD && !t.hasShutWrite {
		t.beginWaiting()
		t.hasShutWrite = true
	}
	t.wake()
	return 0
}

// abandon handles a close: the stream still delivers its output. But if there is unread input, it
// sends a reset, so that the peer learns that its data was lost (RFC 2525, 2.17).
func (t *stream) abandon() {
	t.isOrphan = true
	if t.phase != established || t.input.Len() > 0 || t.options.resetsOnClose {
		t.abort()
	} else {
		t.shutDown(syscall.SHUT_RDWR)
	}
}

// abort resets the stream. It first sends what was written in this event, because a kernel would
// have done so already.
func (t *stream) abort() {
	if t.phase == established {
		t.transmit(clock())
		t.link.outbox = append(t.link.outbox, t.header(flagRST))
	}
	t.end(0)
}

func (t *stream) wasReset() {
	switch {
	case t.phase == ended:
	case t.phase == dialing:
		t.end(syscall.ECONNREFUSED)
	case t.hasPeerClosed:
		t.end(syscall.EPIPE)
	default:
		t.end(syscall.ECONNRESET)
	}
}

func (t *stream) end(failure errno) {
	t.phase, t.failure, t.output, t.early = ended, failure, nil, nil
	t.wake()
}
