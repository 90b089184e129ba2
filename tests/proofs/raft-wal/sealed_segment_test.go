// This test shows that raft-wal can't append anymore if it is closed just after a segment fills.
// The append seals the segment, and a goroutine then begins the next one. Close doesn't wait for
// that goroutine, and Open doesn't finish its work.
//
// Small segments only make the test fast. Run it with `go test`.
package proof

import (
	"errors"
	"testing"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
)

const segmentSize = 4096

func TestLogAcceptsEntriesAfterRestart(t *testing.T) {
	folder := t.TempDir()
	// Close nearly always wins its race with the goroutine, and one such round is enough.
	for index := uint64(1); index <= 50; index++ {
		err := openAppendClose(t, folder, index)
		if errors.Is(err, wal.ErrSealed) {
			again := openAppendClose(t, folder, index)
			t.Fatalf("can't append after a restart: %v; after another one: %v", err, again)
		}
		must(t, err)
	}
}

// openAppendClose appends one entry, which fills a segment. It returns the error of the append.
func openAppendClose(t *testing.T, folder string, index uint64) error {
	log, err := wal.Open(folder, wal.WithSegmentSize(segmentSize))
	must(t, err)
	err = log.StoreLog(&raft.Log{Index: index, Term: 1, Data: make([]byte, segmentSize)})
	must(t, log.Close())
	return err
}

func must(t *testing.T, err error) {
	if err != nil {
		t.Fatalf("setup: %v", err)
	}
}
