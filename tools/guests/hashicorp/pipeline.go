// A connection with many requests in flight. As with TCP, they are handled in order, and their
// replies return in order.

package main

import (
	"time"

	"github.com/hashicorp/raft"
)

// place says where a request stands in which pipeline. Other requests have the zero value.
type place struct{ From, Incarnation, Pipeline, Position uint64 }

type pipeline struct {
	transport         *transport
	to                raft.ServerID
	next              place
	inFlight, answers chan raft.AppendFuture
	closed            chan struct{}
}

func (t *transport) AppendEntriesPipeline(to raft.ServerID,
	_ raft.ServerAddress) (raft.AppendPipeline, error) {
	if t.node.Options["pipeline"] == "off" {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	const depth = 128 // as in NetworkTransport
	t.pipelines++
	p := &pipeline{t, to, place{t.node.ID, t.node.Incarnation, t.pipelines, 0},
		make(chan raft.AppendFuture, depth), make(chan raft.AppendFuture, depth), make(chan struct{})}
	go p.passAnswersOn()
	return p, nil
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.answers }

func (p *pipeline) Close() error {
	close(p.closed)
	return nil
}

func (p *pipeline) AppendEntries(request *raft.AppendEntriesRequest,
	reply *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	f := &future{start: time.Now(), request: request, reply: reply, done: make(chan struct{})}
	data := envelope(p.next, request)
	p.next.Position++
	go func() {
		f.err = p.transport.call(p.to, describeAppend(request), data, reply)
		close(f.done)
	}()
	p.inFlight <- f
	return f, nil
}

func (p *pipeline) passAnswersOn() {
	for {
		select {
		case f := <-p.inFlight:
			_ = f.Error() // the library sees a reply without success
			select {
			case p.answers <- f:
			case <-p.closed:
			}
		case <-p.closed:
			return
		}
	}
}

// awaitTurn returns false if an earlier request is lost, which breaks the connection.
func (t *transport) awaitTurn(at place) bool {
	if at.Position == 0 {
		return true
	}
	defer delete(t.turns, at)
	select {
	case <-t.turn(at):
		return true
	case <-time.After(t.node.ElectionTimeoutMin):
		return false
	}
}

func (t *transport) endTurn(at place) {
	at.Position++
	close(t.turn(at))
}

func (t *transport) turn(at place) chan struct{} {
	if t.turns[at] == nil {
		t.turns[at] = make(chan struct{})
	}
	return t.turns[at]
}

type future struct {
	start   time.Time
	request *raft.AppendEntriesRequest
	reply   *raft.AppendEntriesResponse
	err     error
	done    chan struct{}
}

func (f *future) Start() time.Time                      { return f.start }
func (f *future) Request() *raft.AppendEntriesRequest   { return f.request }
func (f *future) Response() *raft.AppendEntriesResponse { return f.reply }

func (f *future) Error() error {
	<-f.done
	return f.err
}
