// Servers that keep their own state machine, and their observations.

package sim

import (
	"errors"

	"whitewater/ww"
)

// StateServer is like [Server], but it keeps its own state machine, and answers the clients itself.
// It never calls Apply, State, or Restore, and its status has the AppliedIndex. If it is a
// [Compacter], Compact gets no state, and asks it to take a snapshot of its own.
type StateServer interface {
	Handle(from uint64, request ww.Message) (reply ww.Message, ok bool)
	// Execute performs a request. If the error is or wraps ww.ErrNeverHappened, the client tries
	// another server. After any other error, the outcome is unknown.
	Execute(ww.Request) (ww.Result, error)
	Status() ww.Status
}

// Operator is a server whose adapter has ww.Raft.Operations.
type Operator interface {
	// Operate performs the named operation, such as "compact", and may fail silently. It must take
	// any random choices from `random`.
	Operate(name string, random uint64)
}

// MainWithState is like [Main], for a [StateServer]. It implies ww.OwnState.
func MainWithState[S StateServer](adapter Adapter, start func(*Node) S) {
	adapter.Supports |= ww.OwnState
	serve(adapter, start)
}

func (d *driver) execute(event ww.Event) {
	switch result, err := d.server.(StateServer).Execute(event.Request()); {
	case err == nil:
		d.harness.Answer(event.ID, result)
	case errors.Is(err, ww.ErrNeverHappened):
		d.harness.Refuse(event.ID, d.status.Leader)
	default:
		// err.Error is the server's code, and may yield or stall. So it is called even if the run
		// isn't recorded, or recording would change the run.
		d.Logf("the outcome of a request is unknown: %s", err.Error())
		d.harness.AnswerUnknown(event.ID)
	}
}

// Observe reports to the checks some bytes that must be the same at this position for all servers
// and all their starts, such as a checksum of the state at an index. Reports show the beginning, so
// prefer text. The name of a sequence consists of letters, digits, '-', '_', and '.'.
func (n *Node) Observe(sequence string, position uint64, data []byte) {
	n.harness.Observe(ww.Observation{Sequence: sequence, Position: position, Data: data})
}

// Subscriber is a watch on a sequence. It must see each position once, and in order.
type Subscriber struct {
	harness *ww.Harness
	watch   ww.Observation // the fields that all its observations share
}

// Subscribe begins a watch whose first position must be from. With 0, it may begin anywhere.
func (n *Node) Subscribe(sequence string, from uint64) *Subscriber {
	n.lastSubscriber++
	return &Subscriber{n.harness,
		ww.Observation{Sequence: sequence, Subscriber: n.lastSubscriber, From: from}}
}

// Observe is like [Node.Observe], for the next position that the watch delivers.
func (s *Subscriber) Observe(position uint64, data []byte) {
	seen := s.watch
	seen.Position, seen.Data = position, data
	s.harness.Observe(seen)
}

// Progress reports the server's claim that the watch has delivered everything up to position.
func (s *Subscriber) Progress(position uint64) {
	claim := s.watch
	claim.Position, claim.IsProgress = position, true
	s.harness.Observe(claim)
}
