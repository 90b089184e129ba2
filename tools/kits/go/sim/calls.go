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
	incarnation uint64 // of the caller
	call        uint64 // counts its calls; 0: it wants no reply
}

type calls struct {
	lastCall uint64
	waiting  map[uint64]chan ww.Message
	handled  map[[3]uint64]uint64 // by caller, incarnation, and call/64: one bit for each call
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
	node  *Node
	call  uint64
	reply chan ww.Message
}

// Begin is the first half of Call, and doesn't block. With it, one goroutine can send the requests
// of a pipeline in order, while another one awaits their replies.
func (n *Node) Begin(to uint64, request ww.Message) Pending {
	n.lastCall++
	p := Pending{n, n.lastCall, make(chan ww.Message, 1)}
	n.waiting[p.call] = p.reply
	n.transmit(to, header{false, n.Incarnation, p.call}, request)
	return p
}

// Await is the second half of Call. Call it at most once.
func (p Pending) Await(ctx context.Context, timeout time.Duration) (ww.Message, error) {
	defer delete(p.node.waiting, p.call)
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	select {
	case message := <-p.reply:
		return message, nil
	case <-timer.C:
		return ww.Message{}, ErrTimeout
	case <-ctx.Done():
		return ww.Message{}, ctx.Err()
	}
}

// Send sends a message that needs no reply. It may arrive twice, unless the adapter needs ordered
// links.
func (n *Node) Send(to uint64, message ww.Message) { n.transmit(to, header{}, message) }

func (n *Node) transmit(to uint64, h header, message ww.Message) {
	data := append(make([]byte, 0, 16+len(message.Data)), byte(message.Kind), 0)
	if h.isReply {
		data[1] = 1
	}
	data = binary.AppendUvarint(binary.AppendUvarint(data, h.incarnation), h.call)
	message.Data = append(data, message.Data...)
	if to == n.ID {
		n.receive(to, message.Data)
	} else {
		n.harness.Send(to, message)
	}
}

// receive doesn't block, so the driver can call it.
func (n *Node) receive(from uint64, data []byte) {
	in := decoder(data[2:])
	h := header{data[1] == 1, in.number(), in.number()}
	message := ww.Message{Kind: ww.MessageKind(data[0]), Data: in}
	if h.isReply {
		if reply := n.waiting[h.call]; reply != nil && h.incarnation == n.Incarnation {
			delete(n.waiting, h.call)
			reply <- message
		}
		return
	}
	key, bit := [3]uint64{from, h.incarnation, h.call / 64}, uint64(1)<<(h.call%64)
	if h.call == 0 || n.handled[key]&bit == 0 {
		n.handled[key] |= bit
		go n.handle(from, h, message)
	}
}

func (n *Node) handle(from uint64, h header, request ww.Message) {
	<-n.started
	if reply, ok := n.server.Handle(from, request); ok && h.call != 0 {
		h.isReply = true
		n.transmit(from, h, reply)
	}
}
