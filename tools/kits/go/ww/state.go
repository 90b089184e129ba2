// The requests, answers, and observations of a server that has its own state machine.

package ww

import "errors"

// RequestKind says what a client wants. Raft.Requests is a set of them.
type RequestKind uint64

const (
	Get RequestKind = 1 << iota
	Put
	Delete
	Append // treats a missing key as empty
	Cas    // writes only if the key exists, and has the expected value
)

// Request is an operation of a client. It reaches one start of one server, once.
type Request struct {
	Kind                 RequestKind
	Key, Value, Expected string
}

// Result is the answer to a Request that the server has executed.
type Result struct {
	Value   string // the value that a Get has found
	NoMatch bool   // a Get has found no such key, or a Cas has not found the expected value
	Index   uint64 // the log index of a write's entry, for the checks of durability; 0: unknown
}

// ErrNeverHappened promises that a request has had no effect, and never will, so its client may
// send it again. Any other error leaves the outcome unknown.
var ErrNeverHappened = errors.New("the request never happened")

// Request returns the content of the event Requested.
func (e Event) Request() Request {
	in := reader(e.Data)
	return Request{RequestKind(in.number()), in.text(), in.text(), in.text()}
}

// The outcomes of a request
const done, noMatch, unknown = 1, 2, 3

// Answer tells a client the result of the request with this ID. To reject a request, call Refuse.
func (h *Harness) Answer(id uint64, result Result) {
	if result.NoMatch {
		h.answer(noMatch, id, result)
	} else {
		h.answer(done, id, result)
	}
}

// AnswerUnknown says that a request may have taken effect, or may still, as after a timeout.
func (h *Harness) AnswerUnknown(id uint64) { h.answer(unknown, id, Result{}) }

func (h *Harness) answer(outcome, id uint64, result Result) {
	h.out.begin('W').numbers(outcome, id).text(result.Value).numbers(result.Index).end()
}

// Observation holds bytes that must be the same for all servers and all their starts, such as the
// change at a revision, or a checksum of the state at an index.
type Observation struct {
	Sequence string // the name of the observed sequence, such as "revision"
	Position uint64
	Data     []byte // reports show the beginning, so prefer text

	// Subscriber is your number for a watch, new within this start; 0: none. It must see each
	// position once and in order, beginning at From. If that is 0, it may begin anywhere.
	Subscriber, From uint64
	IsProgress       bool // no Data; the subscriber is told that it has all up to Position
}

// Observe reports bytes that Whitewater compares across servers and their starts. Any adapter may
// call it, even without OwnState.
func (h *Harness) Observe(o Observation) {
	h.out.begin('V').text(o.Sequence).numbers(o.Position).bytes(o.Data)
	h.out.numbers(o.Subscriber, o.From).flag(o.IsProgress).end()
}
