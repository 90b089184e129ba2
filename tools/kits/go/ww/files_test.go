// Tests the frames of header version 6, and that an older Whitewater gets none of them.

package ww

import (
	"errors"
	"testing"
)

func TestOnlyAnAdapterThatNeedsVersion6DeclaresIt(t *testing.T) {
	expectEqual(t, Raft{Supports: LearnersNeverStand | Priorities}.headerVersion(), uint64(5))
	expectEqual(t, Raft{Supports: SupportsFiles}.headerVersion(), uint64(6))
	expectEqual(t, Raft{Supports: SupportsShutdown}.headerVersion(), uint64(6))
}

func TestOlderWhitewaterGetsNoWarning(t *testing.T) {
	for version, size := range map[uint64]int{5: 0, 6: 14} {
		h := &Harness{out: &writer{}, headerVersion: version}
		h.Warn("x")
		expectEqual(t, len(h.out.take()), size)
	}
}

func TestErrorWithoutAMessageIsNoPromise(t *testing.T) {
	for _, err := range []error{nil, errors.New("")} {
		h := &Harness{out: &writer{}}
		h.Settle(7, err)
		in := reader(h.out.take()[5:])
		expectEqual(t, in.number(), uint64(7))
		expectEqual(t, len(in.bytes()) == 0, err == nil)
	}
}
