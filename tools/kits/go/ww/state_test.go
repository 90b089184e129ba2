// Tests the frames of header version 7.

package ww

import "testing"

func TestOnlyAnAdapterThatNeedsVersion7DeclaresIt(t *testing.T) {
	old := Raft{Supports: OwnState - 1, Needs: NeedsNewProcess - 1}
	expectEqual(t, old.headerVersion(), uint64(6))
	for _, raft := range []Raft{{Supports: OwnState}, {Needs: NeedsNewProcess},
		{Operations: []string{"compact"}}, {MinHeartbeatsPerElection: 5}} {
		expectEqual(t, raft.headerVersion(), uint64(7))
	}
}

func TestRequestHasItsFieldsInTheOrderOfTheHeader(t *testing.T) {
	data := new(writer).numbers(16).text("x").text("new").text("old").data
	expectEqual(t, Event{Data: data}.Request(),
		Request{Kind: Cas, Key: "x", Value: "new", Expected: "old"})
}

func TestOlderWhitewaterLearnsWhyItCannotTakeAnObservation(t *testing.T) {
	for version, letter := range map[uint64]byte{6: 'E', 7: 'V'} {
		h := &Harness{out: &writer{}, headerVersion: version}
		h.Observe(Observation{Sequence: "revision"})
		expectEqual(t, h.out.take()[4], letter)
	}
}
