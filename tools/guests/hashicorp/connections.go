// Calls that behave as over TCP: each is handled once, a lost message is sent again, and a restart
// of the receiver ends them with an error.
//
// If a reply is overdue, the caller asks the receiver whether the request has arrived. Only the
// message that was really lost is then sent again, marked as a retransmission. It keeps its kind,
// so a scenario's `drop append_entries` drops it, too.

package main

import (
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
	"whitewater/ww"
)

// firstPause is Linux's shortest retransmission timeout. It doubles with each attempt.
const firstPause = 200 * time.Millisecond

// keptReplies is how many replies a server keeps for retransmission. That is far more than it sends
// during one call's timeout.
const keptReplies = 1024

var errReset = errors.New("connection reset by peer")

// The kinds of message: a request, a reply, or a control message that finds out which was lost.
const (
	isRequest = iota
	isReply
	asksForStatus // sent if a reply is overdue; unanswered while the handler still runs
	lacksRequest
	hasReplied
	lacksReply
	lacksPipeline // sent after a restart, for a request whose pipeline may be older than that
)

var purposeTexts = [...]string{
	asksForStatus: "TCP: has the request arrived?",
	lacksRequest:  "TCP: the request is missing",
	hasReplied:    "TCP: the reply has left",
	lacksReply:    "TCP: the reply is missing",
	lacksPipeline: "TCP: this connection is unknown",
}

// callID identifies a call by the other server, and by the caller's incarnation and call count.
type callID struct{ peer, incarnation, number uint64 }

// standing is the term and the role of a server.
type standing struct {
	term  uint64
	state raft.RaftState
}

func (s *server) standing() standing {
	if s.raft == nil { // its goroutines start before NewRaft returns
		return standing{}
	}
	return standing{*termOf(s.raft), s.raft.State()}
}

// sentMessage is a request or a reply that may have to leave again.
type sentMessage struct {
	ww.Message
	standing standing
}

// A call is a request that waits for its reply.
type call struct {
	id       callID
	request  sentMessage
	receiver uint64 // the receiver's latest known incarnation when the connection was opened
	pause    time.Duration
	nextAsk  time.Time // when to send asksForStatus next
	deadline time.Time
	ended    chan struct{} // closed when the fields below are set
	reply    []byte
	err      error
}

// connections holds a server's open calls, and the replies that it may have to send again.
type connections struct {
	node     *sim.Node
	timeout  time.Duration
	standing func() standing
	handle   func(id callID, request ww.Message) (reply ww.Message, ok bool)

	calls        uint64
	open         []*call
	isPolling    bool
	replies      map[callID]*sentMessage // by request that has arrived; nil if no reply is kept
	replied      []callID                // the calls whose replies are kept, the oldest first
	incarnations map[uint64]uint64       // the latest known incarnation of each other server
}

func newConnections(s *server, handle func(callID, ww.Message) (ww.Message, bool)) *connections {
	return &connections{
		node:         s.Node,
		timeout:      must(time.ParseDuration(s.Options["timeout"])),
		standing:     s.standing,
		handle:       handle,
		replies:      map[callID]*sentMessage{},
		incarnations: map[uint64]uint64{},
	}
}

// begin sends a request, and doesn't block.
func (c *connections) begin(to uint64, request ww.Message) *call {
	c.calls++
	begun := &call{
		id:       callID{to, c.node.Incarnation, c.calls},
		receiver: max(c.incarnations[to], 1),
		pause:    firstPause,
		nextAsk:  time.Now().Add(firstPause),
		deadline: time.Now().Add(c.timeout), // the call times out even if nobody awaits it
		ended:    make(chan struct{}),
	}
	c.open = append(c.open, begun)
	begun.request = c.send(isRequest, begun.id, request)
	if !c.isPolling {
		c.isPolling = true
		go c.tend()
	}
	return begun
}

// await returns the data of the reply. After an error, the request may have been handled.
func (c *connections) await(pending *call) ([]byte, error) {
	pending.deadline = time.Now().Add(c.timeout)
	<-pending.ended
	return pending.reply, pending.err
}

func (c *connections) end(finished *call, reply []byte, err error) {
	finished.reply, finished.err = reply, err
	c.open = slices.DeleteFunc(c.open, func(other *call) bool { return other == finished })
	close(finished.ended)
}

// reset ends a call with an error, unless it has ended already.
func (c *connections) reset(pending *call) {
	if c.find(pending.id) != nil {
		c.end(pending, nil, errReset)
	}
}

// tend times out open calls, and asks about overdue replies, until no call is open. One polling
// goroutine is cheaper than a timer for each call, but less exact.
func (c *connections) tend() {
	for len(c.open) > 0 {
		time.Sleep(firstPause / 2)
		now := time.Now()
		for _, pending := range slices.Clone(c.open) {
			if !now.Before(pending.deadline) {
				c.end(pending, nil, sim.ErrTimeout)
			} else if !now.Before(pending.nextAsk) {
				pending.pause *= 2
				pending.nextAsk = now.Add(pending.pause)
				c.tell(asksForStatus, pending.id)
			}
		}
	}
	c.isPolling = false
}

func (c *connections) send(purpose uint64, id callID, message ww.Message) sentMessage {
	data := make([]byte, 0, 8+len(message.Data))
	for _, number := range [...]uint64{purpose, c.node.Incarnation, id.incarnation, id.number} {
		data = binary.AppendUvarint(data, number)
	}
	message.Data = append(data, message.Data...)
	c.node.Send(id.peer, message)
	return sentMessage{message, c.standing()}
}

// tell sends a control message about a call, such as lacksRequest.
func (c *connections) tell(purpose uint64, id callID) {
	c.send(purpose, id, ww.Message{Kind: ww.PlainMessage, Text: purposeTexts[purpose]})
}

// sendAgain retransmits a lost message, by default only if the sender still has the same term and
// role. With the option `resends always`, n2's acknowledgement of entry 5 in term 2 may leave after
// n2 has replaced that entry in term 3. Saved failures only reproduce if the default stays.
func (c *connections) sendAgain(to uint64, sent *sentMessage) {
	if sent != nil && (c.node.Options["resends"] == "always" || sent.standing == c.standing()) {
		sent.IsRetransmission = true
		c.node.Send(to, sent.Message)
	}
}

// receive handles a message of a call: its request, its reply, or a question about either. A caller
// that has no reply yet asks for the status, and whichever message was lost is then sent again, as
// TCP would do.
func (c *connections) receive(from uint64, message ww.Message) {
	next := func() uint64 {
		number, size := binary.Uvarint(message.Data)
		message.Data = message.Data[size:]
		return number
	}
	purpose, incarnation, id := next(), next(), callID{from, next(), next()}
	c.incarnations[from] = max(c.incarnations[from], incarnation)
	switch purpose {
	case isRequest:
		c.serve(id, message)
	case isReply:
		if pending := c.find(id); pending != nil {
			c.end(pending, message.Data, nil)
		}
	case asksForStatus:
		if reply, hasArrived := c.replies[id]; !hasArrived {
			c.tell(lacksRequest, id)
		} else if reply != nil {
			c.tell(hasReplied, id)
		}
	case lacksRequest:
		if pending := c.find(id); pending != nil && pending.receiver == incarnation {
			c.sendAgain(from, &pending.request)
		} else if pending != nil {
			// The receiver has restarted, and may have handled the request before.
			c.end(pending, nil, errReset)
		}
	case hasReplied:
		if c.find(id) != nil {
			c.tell(lacksReply, id)
		}
	case lacksReply:
		c.sendAgain(from, c.replies[id])
	case lacksPipeline:
		if pending := c.find(id); pending != nil && pending.receiver < incarnation {
			c.resetCallsTo(from, pending.receiver)
		}
	}
}

// resetCallsTo ends the open calls to an incarnation of a server that has restarted since.
func (c *connections) resetCallsTo(peer, incarnation uint64) {
	for _, pending := range slices.Clone(c.open) {
		if pending.id.peer == peer && pending.receiver == incarnation {
			c.end(pending, nil, errReset)
		}
	}
}

// find returns the open call with this ID, or nil.
func (c *connections) find(id callID) *call {
	for _, pending := range c.open {
		if pending.id == id {
			return pending
		}
	}
	return nil
}

// serve handles a request at most once. It keeps the latest replies, so that a lost one can be sent
// again.
func (c *connections) serve(id callID, request ww.Message) {
	if _, hasArrived := c.replies[id]; hasArrived {
		return
	}
	c.replies[id] = nil
	if reply, ok := c.handle(id, request); ok {
		sent := c.send(isReply, id, reply)
		c.replies[id] = &sent
		c.replied = append(c.replied, id)
	}
	if len(c.replied) > keptReplies {
		c.replies[c.replied[0]] = nil
		c.replied = c.replied[1:]
	}
}
