// A connection with several requests in flight. As with TCP, they are handled in order, and their
// replies return in order.

package main

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"whitewater/sim"
)

// greatestDepth is how many requests could be in flight before the library had a setting for it.
const greatestDepth = 130

// pipelineID is unique in a run. Requests outside of pipelines have the zero value.
type pipelineID struct{ From, Incarnation, Number uint64 }

// place identifies a request's pipeline, and its position in that pipeline.
type place struct {
	Pipeline pipelineID
	Position uint64
}

func (p *place) numbers() [4]*uint64 {
	return [...]*uint64{&p.Pipeline.From, &p.Pipeline.Incarnation, &p.Pipeline.Number,
		&p.Position}
}

// pipeline implements raft.AppendPipeline, and blocks at the same depth as NetworkTransport's. A
// blocked AppendEntries holds one sent request, and passAnswersOn holds another. So the channels
// have room for depth-2 requests, which is none at the default depth of 2.
type pipeline struct {
	transport *transport
	to        uint64
	receiver  uint64 // the incarnation of that server with which the pipeline was opened
	next      place
	inFlight  chan *future
	answers   chan raft.AppendFuture
	closed    chan struct{}
	isBroken  bool // a reset or a timeout has occurred, which would close a real connection
}

// AppendEntriesPipeline opens a pipeline to a follower, with the depth that the option `pipeline`
// chooses.
func (t *transport) AppendEntriesPipeline(to raft.ServerID,
	address raft.ServerAddress) (raft.AppendPipeline, error) {
	depth := defaultDepth
	switch t.node.Options["pipeline"] {
	case "off":
		return nil, raft.ErrPipelineReplicationNotSupported
	case "deep":
		depth = greatestDepth
	}
	t.pipelines++
	p := &pipeline{
		transport: t,
		to:        t.dial(to, address),
		receiver:  t.connections.incarnations[idOf(to)],
		next:      place{Pipeline: pipelineID{t.node.ID, t.node.Incarnation, t.pipelines}},
		inFlight:  make(chan *future, depth-2),
		answers:   make(chan raft.AppendFuture, depth-2),
		closed:    make(chan struct{}),
	}
	go p.passAnswersOn()
	return p, nil
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.answers }

// Close ends the pipeline. Closing inFlight is safe because the library calls Close and
// AppendEntries from the same goroutine.
func (p *pipeline) Close() error {
	close(p.inFlight)
	close(p.closed)
	return nil
}

func (p *pipeline) AppendEntries(request *raft.AppendEntriesRequest,
	reply *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if p.isBroken {
		return nil, sim.ErrTimeout
	}
	p.transport.server.checkSize(request)
	f := &future{start: time.Now(), request: request, reply: reply}
	f.done.Add(1)
	f.call = p.transport.begin(p.to, appendMessage(p.next, request))
	f.call.receiver = p.receiver
	p.next.Position++
	p.inFlight <- f
	return f, nil
}

// passAnswersOn waits for each reply in order, and hands it to the library's Consumer. A call that
// has failed is handed over, too, and looks like a reply with Success false.
func (p *pipeline) passAnswersOn() {
	for f := range p.inFlight {
		f.err = sim.ErrTimeout
		if !p.isBroken {
			f.err = p.transport.await(f.call, f.reply)
		}
		p.transport.server.checkTerms(f.request, f.err == nil && f.reply.Success)
		p.isBroken = f.err == sim.ErrTimeout || f.err == errReset
		f.done.Done()
		select {
		case p.answers <- f:
		case <-p.closed:
			return
		}
	}
}

type future struct {
	start   time.Time
	request *raft.AppendEntriesRequest
	reply   *raft.AppendEntriesResponse
	call    *call
	err     error
	done    sync.WaitGroup
}

func (f *future) Start() time.Time                      { return f.start }
func (f *future) Request() *raft.AppendEntriesRequest   { return f.request }
func (f *future) Response() *raft.AppendEntriesResponse { return f.reply }

func (f *future) Error() error {
	f.done.Wait()
	return f.err
}

// inbox is the receiving end of a pipeline.
type inbox struct {
	next    uint64                   // the position in the pipeline of the next request to handle
	waiting map[uint64]chan struct{} // wakes each request that came early, by its position
	isOpen  bool                     // the first request has arrived
}

// inboxOf returns the inbox for a request that has just arrived.
//
// If n3 restarts after request 6 of a pipeline, request 7 would wait in vain for its turn, whereas
// TCP resets the connection. n3 can't tell that from a new pipeline whose first request is late, so
// it lets the sender decide.
func (t *transport) inboxOf(request callID, slot place) *inbox {
	in := t.inboxes[slot.Pipeline]
	if in == nil {
		in = &inbox{waiting: map[uint64]chan struct{}{}}
		t.inboxes[slot.Pipeline] = in
	}
	in.isOpen = in.isOpen || slot.Position == 0
	if !in.isOpen && t.node.Incarnation > 1 {
		t.connections.tell(lacksPipeline, request)
	}
	return in
}

// awaitTurn blocks until all earlier requests of the pipeline have been handled. It returns false
// if that takes longer than the timeout, which breaks the connection.
func (in *inbox) awaitTurn(position uint64, timeout time.Duration) bool {
	if position == in.next {
		return true
	}
	turn := make(chan struct{})
	in.waiting[position] = turn
	defer delete(in.waiting, position)
	select {
	case <-turn:
		return true
	case <-time.After(timeout):
		return false
	}
}

func (in *inbox) endTurn() {
	in.next++
	if turn := in.waiting[in.next]; turn != nil {
		close(turn)
	}
}
