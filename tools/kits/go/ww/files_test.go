// Tests the frames of header versions 6 and 11, and that an older Whitewater gets none of them.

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

var checkedRaft = Raft{Supports: SupportsFiles | SupportsFileFaults, RotOption: "rot",
	Checked: CheckedFiles{Log: "a *.b", Meta: "c", Snapshot: "d"}}

func helloOf(raft Raft) string {
	out := &writer{}
	raft.write(out)
	return string(out.take())
}

func TestOnlyAnAdapterThatNeedsVersion11DeclaresIt(t *testing.T) {
	expectEqual(t, uint64(SupportsFileFaults), uint64(1)<<31)
	expectEqual(t, uint64(DiskIsDamaged), uint64(128))
	expectEqual(t, Raft{Supports: SupportsFileFaults - 1}.headerVersion(), uint64(8))
	for _, raft := range []Raft{
		{Supports: SupportsFileFaults}, {Checked: CheckedFiles{Meta: "c"}}, {RotOption: "rot"}} {
		expectEqual(t, raft.headerVersion(), uint64(11))
	}
}

func TestHelloEndsWithTheCheckedFilesAndTheirOption(t *testing.T) {
	hello := helloOf(checkedRaft.offeredTo(11))
	end := new(writer).text("a *.b").text("c").text("d").text("rot").text("").data
	expectEqual(t, hello[len(hello)-len(end):], string(end))
}

func TestOlderWhitewaterHearsNothingOfDamage(t *testing.T) {
	expectEqual(t, helloOf(checkedRaft.offeredTo(10)), helloOf(Raft{Supports: SupportsFiles}))
}

func TestPatternMatchesTheWholePath(t *testing.T) {
	matches := map[[2]string]bool{
		{"log", "log"}: true, {"log", "log2"}: false, {"log", "data/log"}: false,
		{"*", "a/b"}: true, {"*.wal", "a/1.wal"}: true, {"*.wal", "a/1.wal.broken"}: false,
		{"a*a", "a"}: false, {"a*a", "aa"}: true, {"a**b", "ab"}: true, {"b*", "ab"}: false,
		{"*b*c*", "abcd"}: true, {"*c*b*", "abcd"}: false, {"*ab*b", "ab"}: false,
		{"?", "a"}: false, {"[a]", "[a]"}: true,
	}
	for pair, expected := range matches {
		if (FileFault{Pattern: pair[0]}).Matches(pair[1]) != expected {
			t.Errorf("the result for the pattern %q and the path %q is wrong", pair[0], pair[1])
		}
	}
}
