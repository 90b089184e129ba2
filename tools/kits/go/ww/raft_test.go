// Tests the frames of header versions 8, 12, 13, and 14.

package ww

import "testing"

func TestOnlyAnAdapterThatNeedsVersion8DeclaresIt(t *testing.T) {
	expectEqual(t, Raft{Supports: FormsCluster - 1}.headerVersion(), uint64(7))
	bits := map[Features]int{FormsCluster: 27, Retransmits: 28, LimitsBytes: 29, RetriesSoon: 30}
	for flag, bit := range bits {
		expectEqual(t, uint64(flag), uint64(1)<<bit)
		expectEqual(t, Raft{Supports: flag}.headerVersion(), uint64(8))
	}
	expectEqual(t, uint64(NeedsThreeVoters), uint64(256))
	expectEqual(t, Raft{Needs: NeedsThreeVoters}.headerVersion(), uint64(8))
}

func TestAForcedClusterIsOfferedOnlyFromVersion12On(t *testing.T) {
	raft := Raft{Supports: SupportsReads | SupportsForcedCluster}
	expectEqual(t, uint64(raft.offeredTo(12).Supports), uint64(1<<33|SupportsReads))
	expectEqual(t, raft.offeredTo(12).headerVersion(), uint64(12))
	expectEqual(t, helloOf(raft.offeredTo(11)), helloOf(Raft{Supports: SupportsReads}))
}

func TestDistinctTimesNeedVersion13(t *testing.T) {
	expectEqual(t, uint64(NeedsDistinctTimes), uint64(512))
	expectEqual(t, Raft{Needs: NeedsDistinctTimes}.headerVersion(), uint64(13))
}

func TestTheMembersOfASnapshotEndASaveFromVersion14On(t *testing.T) {
	for version, added := range map[uint64][]uint64{13: nil, 14: {2, 1, 1, 4, 0}} {
		h := &Harness{out: &writer{}, headerVersion: version}
		for _, write := range []func(Save){h.Save, h.Intend} {
			write(Save{})
			plain := len(h.out.take())
			write(Save{SnapshotMembers: []Member{{1, 1}, {4, 0}}})
			expectEqual(t, string(h.out.take()[plain:]), string(new(writer).numbers(added...).data))
		}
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
	expectEqual(t, raft.headerVersion(), uint64(3))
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
