// Tests the bytes of frames against the protocol in tools/docs/formats.md.

package ww

import (
	"reflect"
	"testing"
	"time"
)

func expectEqual(t *testing.T, got, wanted any) {
	t.Helper()
	if !reflect.DeepEqual(got, wanted) {
		t.Errorf("got %#v instead of %#v", got, wanted)
	}
}

func TestFrameHasItsSizeItsLetterAndLittleEndianFields(t *testing.T) {
	h := &Harness{out: &writer{}}
	h.Apply(0x0102, []byte("put"))
	h.Leave()
	expectEqual(t, string(h.out.take()), "\x14\x00\x00\x00A\x02\x01\x00\x00\x00\x00\x00\x00"+
		"\x03\x00\x00\x00\x00\x00\x00\x00put"+"\x01\x00\x00\x00G")
	expectEqual(t, len(h.out.take()), 0)
}

func TestFrameThatAPanicInterruptsIsNotSent(t *testing.T) {
	out := &writer{}
	out.begin('G').end()
	out.begin('M').numbers(1)
	expectEqual(t, string(out.take()), "\x01\x00\x00\x00G")
}

func TestTimesRoundUpToMicroseconds(t *testing.T) {
	in := reader(new(writer).time(0).time(1).time(1000).time(1001).data)
	expectEqual(t, []uint64{in.number(), in.number(), in.number(), in.number()},
		[]uint64{0, 1, 1, 2})
}

func TestAppendingToAFieldLeavesTheNextOneAlone(t *testing.T) {
	in := reader(new(writer).text("a").numbers(7).data)
	_ = append(in.bytes(), 9)
	expectEqual(t, in.number(), uint64(7))
}

func TestEventHoldsTheTargetOfAChange(t *testing.T) {
	members := new(writer).numbers(2, 1, 1, 4, 0).data
	in := reader(new(writer).numbers(6, 1, 2500, 9).bytes(members).data)
	event := in.event()
	expectEqual(t, event, Event{ChangeMembers, 1, 2500 * time.Microsecond, 9, members})
	target, isJoint := event.Members()
	expectEqual(t, []any{target, isJoint}, []any{[]Member{{1, 1}, {4, 0}}, true})
}

func TestStartHasEachFieldAndToleratesAnOlderWhitewater(t *testing.T) {
	out := new(writer).numbers(2, 3, 4, 5).numbers(1, 2, 1).numbers(1, 0, 150, 300, 50)
	out.numbers(6, 7, 8).numbers(1, 9, 2, 10).text("entry")
	out.numbers(11, 12).text("state").text("metadata").numbers(13, 1, 14)
	wanted := Start{ID: 2, Incarnation: 3, Seed: 4, Now: 5 * time.Microsecond,
		Members: []Member{{2, 1}}, PreVote: true, ElectionTimeoutMin: 150 * time.Millisecond,
		ElectionTimeoutMax: 300 * time.Millisecond, HeartbeatInterval: 50 * time.Millisecond,
		Term: 6, VotedFor: 7, FirstIndex: 8,
		Entries:  []Entry{{9, Configuration, 10, []byte("entry")}},
		Snapshot: Snapshot{11, 12, []byte("state"), []byte("metadata")},
		Keep:     13, LeaseReads: true, DriftBoundPPM: 14,
		Keys: map[string][]byte{}, Options: map[string]string{}}
	options := []Option{{"votes", "split atomic"}}
	in := reader(out.data)
	expectEqual(t, *in.start(options), wanted)

	out.numbers(15, 16, 17).numbers(1).text("key").text("value").numbers(1).text("atomic")
	out.numbers(1).numbers(18, 19, 20)
	wanted.Batch, wanted.Inflight, wanted.Chunk, wanted.IsRecorded = 15, 16, 17, true
	wanted.Keys["key"], wanted.Options["votes"] = []byte("value"), "atomic"
	wanted.YieldPPM, wanted.StallPPM, wanted.LongestStall = 18, 19, 20*time.Microsecond
	in = reader(out.data)
	expectEqual(t, *in.start(options), wanted)
}
