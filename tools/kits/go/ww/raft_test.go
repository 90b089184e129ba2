// Tests the flags of an adapter, and the frames of its hello, saves, and messages.

package ww

import "testing"

func TestFlagsHaveTheBitsOfTheHeader(t *testing.T) {
	bits := map[Features]int{FormsCluster: 27, Retransmits: 28, LimitsBytes: 29, RetriesSoon: 30,
		SupportsFileFaults: 31, SupportsForcedCluster: 33}
	for flag, bit := range bits {
		expectEqual(t, uint64(flag), uint64(1)<<bit)
	}
	expectEqual(t, uint64(DiskIsDamaged), uint64(128))
	expectEqual(t, uint64(NeedsThreeVoters), uint64(256))
	expectEqual(t, uint64(NeedsDistinctTimes), uint64(512))
}

func TestTheMembersOfASnapshotEndASave(t *testing.T) {
	h := &Harness{out: &writer{}}
	end := string(new(writer).numbers(2, 1, 1, 4, 0).data)
	for _, write := range []func(Save){h.Save, h.Intend} {
		write(Save{SnapshotMembers: []Member{{1, 1}, {4, 0}}})
		frame := string(h.out.take())
		expectEqual(t, frame[len(frame)-len(end):], end)
	}
}

func TestTheFinishedPartsOfTheLabAreTheHighestBitsOfSupports(t *testing.T) {
	raft := Raft{Supports: SupportsReads, FinishedLabParts: 3, NextLabPartFails: true}
	out := &writer{}
	raft.write(out)
	const lengthAndLetter = 5
	in := reader(out.take()[lengthAndLetter:])
	_, _, _ = in.number(), in.text(), in.text() // the protocol's version, the name, the version
	expectEqual(t, in.number(), uint64((8+3)<<60|SupportsReads))
}

func TestOnlyARetransmissionHasItsField(t *testing.T) {
	h := &Harness{out: &writer{}}
	h.Send(2, Message{})
	plain := len(h.out.take())
	h.Send(2, Message{IsRetransmission: true})
	expectEqual(t, string(h.out.take()[plain:]), string(new(writer).numbers(0, 0, 0, 1).data))
}

func TestFormedIsAFrameWithoutFields(t *testing.T) {
	h := &Harness{out: &writer{}}
	h.Formed()
	expectEqual(t, string(h.out.take()), "\x01\x00\x00\x00I")
}
