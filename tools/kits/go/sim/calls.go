// Requests and replies on top of Whitewater's messages, which can be lost, late, or doubled.

package sim

import (
	"context"
	"encoding/binary"
	"errors"
	"time"

	"whitewater/ww"
)

// ErrTimeout says that a call got no reply in time. It may have been handled.
var ErrTimeout = errors.New("timed out")

// A header precedes the data of each message.
type header struct {
	isReply     bool
	incarnation uint64 // the incarnation of the server that made the call
	call        uint64 // the caller's number for the call; 0: no reply is wanted
}

// calls holds a server's open calls, and remembers the requests that it has handled.
type calls struct {
	lastCall uint64
	waiting  map[uint64]*Pending
	awaited  []*Pending           // sorted by deadline; the first one is still open
	handled  map[[3]uint64]uint64 // by caller, incarnation, and call/64: one bit for each call
	outgoing []byte               // a buffer that each message reuses
}

// Call sends a request, and waits for its reply. As with TCP, a request is handled at most once,
// and a lost message shows only as ErrTimeout. Use the timeout of your real transport, because a
// shorter one hides what late replies do. Of each message, only Kind and Data arrive.
func (n *Node) Call(ctx context.Context, to uint64, request ww.Message,
	timeout time.Duration) (ww.Message, error) {
	return n.Begin(to, request).Await(ctx, timeout)
}

// Pending is a call whose request has been sent.
type Pending struct {
	node     *Node
	call     uint64
	deadline int64         // on the server's clock; set by Await
	ended    chan struct{} // closed when the fields below are set
	kind     ww.MessageKind
	data     []byte
	err      error
}

// Begin is the first half of Call, and doesn't block. With it, one goroutine can send the requests
// of a pipeline in order, while another one awaits their replies.
func (n *Node) Begin(to uint64, request ww.Message) *Pending {
	n.lastCall++
	p := &Pending{node: n, call: n.lastCall, ended: make(chan struct{})}
	n.waiting[p.call] = p
	n.transmit(to, header{incarnation: n.Incarnation, call: p.call}, request)
	return p
}

// Await is the second half of Call. Call it at most once.
func (p *Pending) Await(ctx context.Context, timeout time.Duration) (ww.Message, error) {
	if p.isOpen() {
		p.node.setDeadline(p, timeout)
	}
	if canceled := ctx.Done(); canceled == nil {
		<-p.ended // much cheaper than a select
	} else {
		select {
		case <-p.ended:
		case <-canceled:
			if p.isOpen() {
				p.node.end(p, ctx.Err())
			}
		}
	}
	return ww.Message{Kind: p.kind, Data: p.data}, p.err
}

func (p *Pending) isOpen() bool { return p.data == nil && p.err == nil }

// setDeadline makes a call end with ErrTimeout after the timeout. It uses a sorted list, because a
// timer for each call would be slow to make and to stop.
func (n *Node) setDeadline(p *Pending, timeout time.Duration) {
	if timeout <= 0 {
		n.end(p, ErrTimeout)
		return
	}
	if p.deadline = n.now + int64(timeout); p.deadline < 0 {
		return // the deadline has overflowed, so it never comes
	}
	position := len(n.awaited)
	n.awaited = append(n.awaited, p)
	for ; position > 0 && n.awaited[position-1].deadline > p.deadline; position-- {
		n.awaited[position] = n.awaited[position-1]
	}
	n.awaited[position] = p
}

func (c *calls) end(p *Pending, err error) {
	p.err = err
	delete(c.waiting, p.call)
	close(p.ended)
	for len(c.awaited) > 0 && !c.awaited[0].isOpen() {
		c.awaited = c.awaited[1:]
	}
}

func (c *calls) endOverdueCalls(now int64) {
	for len(c.awaited) > 0 && c.awaited[0].deadline <= now {
		c.end(c.awaited[0], ErrTimeout)
	}
}

// nextWakeUp returns the earlier of a timer and the next deadline. 0 means never.
func (c *calls) nextWakeUp(timer int64) int64 {
	if len(c.awaited) > 0 && (timer == 0 || c.awaited[0].deadline < timer) {
		return c.awaited[0].deadline
	}
	return timer
}

// Send sends a message that needs no reply. It may arrive twice, unless the adapter needs ordered
// links.
func (n *Node) Send(to uint64, message ww.Message) { n.transmit(to, header{}, message) }

// transmit sends a message behind its kind and its header. A message to this server itself arrives
// at once, and meets no fault.
func (n *Node) transmit(to uint64, h header, message ww.Message) {
	data := append(n.outgoing[:0], byte(message.Kind), 0)
	if h.isReply {
		data[1] = 1
	}
	data = binary.AppendUvarint(binary.AppendUvarint(data, h.incarnation), h.call)
	message.Data = append(data, message.Data...)
	n.outgoing = message.Data
	if to == n.ID {
		n.receive(to, append([]byte(nil), message.Data...))
	} else {
		n.harness.Send(to, message)
	}
}

// receive completes the call that a reply belongs to, or starts a goroutine for a new request.
// Under package whole, it passes the data to the TCP stack. It doesn't block, so the event loop can
// call it.
func (n *Node) receive(from uint64, data []byte) {
	in := decoder(data[2:])
	h := header{data[1] == 1, in.number(), in.number()}
	kind := ww.MessageKind(data[0])
	if n.network != nil {
		n.network.Receive(from, in)
		return
	}
	if h.isReply {
		if p := n.waiting[h.call]; p != nil && h.incarnation == n.Incarnation {
			p.kind, p.data = kind, in
			n.end(p, nil)
		}
		return
	}
	// The network may deliver a request twice, but a call is handled at most once.
	key, bit := [3]uint64{from, h.incarnation, h.call / 64}, uint64(1)<<(h.call%64)
	if h.call == 0 || n.handled[key]&bit == 0 {
		n.handled[key] |= bit
		go n.handle(from, h, kind, in)
	}
}

func (n *Node) handle(from uint64, h header, kind ww.MessageKind, data []byte) {
	n.awaitStart()
	request := ww.Message{Kind: kind, Data: data}
	if reply, ok := n.server.Handle(from, request); ok && h.call != 0 {
		h.isReply = true
		n.transmit(from, h, reply)
	}
}
