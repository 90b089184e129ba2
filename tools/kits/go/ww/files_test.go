// Tests the frames about a server's own files.

package ww

import (
	"errors"
	"testing"
)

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

func TestHelloEndsWithTheCheckedFilesAndTheirOption(t *testing.T) {
	hello := helloOf(checkedRaft)
	end := new(writer).text("a *.b").text("c").text("d").text("rot").text("").data
	expectEqual(t, hello[len(hello)-len(end):], string(end))
}

func TestPatternMatchesTheWholePath(t *testing.T) {
	matches := map[[2]string]bool{
		{"log", "log"}: true, {"log", "log2"}: false, {"log", "data/log"}: false,
		{"*", "a/b"}: true, {"*.wal", "a/1.wal"}: true, {"*.wal", "a/1.wal.broken"}: false,
		{"a*a", "a"}: false, {"a*a", "aa"}: true, {"a**b", "ab"}: true, {"b*", "ab"}: false,
		{"*b*c*", "abcd"}: true, {"*c*b*", "abcd"}: false, {"*ab*b", "ab"}: false,
		{"?", "a"}: false, {"[a]", "[a]"}: true, {`a\*`, `a\b`}: true, {"a/*", "a/b/c"}: true,
	}
	for pair, expected := range matches {
		if (FileFault{Pattern: pair[0]}).Matches(pair[1]) != expected {
			t.Errorf("the result for the pattern %q and the path %q is wrong", pair[0], pair[1])
		}
	}
}
