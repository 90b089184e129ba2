// Tells Whitewater what a store with real files holds, begins, and promises.

package sim

import (
	"fmt"

	"whitewater/internal/files"
	"whitewater/ww"
)

// Folder is where a server with files keeps them. The path doesn't really exist: each server sees
// its own simulated disk there, and can't write anywhere else. tools/docs/storage.md is the guide.
const Folder = files.Folder

// store holds the state of a server whose library writes its own files.
type store struct {
	disk          *files.Disk // nil unless this run uses the simulated disk
	hasRecovered  bool
	snapshotIndex uint64 // the index of the snapshot that Recover has found
	lastIntent    uint64 // the ID of the latest call of Persist
	openIntents   int    // the calls of Persist that haven't returned
}

// HasFiles returns true if the server must keep its state in [Folder] during this run. That needs
// ww.SupportsFiles, and if there is a FilesOption, another value than its default.
func (n *Node) HasFiles() bool { return n.disk != nil }

// Recover says what the store holds. Call it once in start, after you have opened the store. read
// returns everything: term, vote, keys, the latest snapshot, and the log after its last gap. It
// only inspects, so no fault of the disk hits it. If it returns an error, the server halts.
//
// If n.Entries isn't empty, it holds the entry that every new disk must begin with
// (ww.Raft.FirstEntry). Write it and n.Term to the store before you call Recover.
func (n *Node) Recover(read func() (ww.Save, error)) {
	n.requireFiles("Recover")
	if n.hasRecovered {
		n.abortRun("the adapter calls Recover twice; call it once, in start")
	}
	n.disk.IsFaultless = true
	contents, err := read()
	n.disk.IsFaultless = false
	if err != nil {
		n.Halt(err)
	}
	n.hasRecovered, n.snapshotIndex = true, contents.Snapshot.Index
	n.term, n.votedFor = contents.Term, contents.VotedFor
	n.harness.Recovered(contents)
}

// Persist takes the place of Save for a server with files. It calls write, in which the store makes
// this change, and returns its result. nil is a promise that the change is durable. After an error
// or a crash, any part of the change may remain.
//
// If Term is 0, term and vote stay as they are. ID is ignored.
func (n *Node) Persist(change ww.Save, write func() error) error {
	n.requireFiles("Persist")
	if !n.hasRecovered {
		n.abortRun("the adapter calls Persist before Recover; first say what the store holds")
	}
	term, votedFor := n.term, n.votedFor
	if change.Term != 0 {
		n.term, n.votedFor = change.Term, change.VotedFor
	}
	n.lastIntent++
	change.ID = n.lastIntent
	n.harness.Intend(change)
	n.openIntents++
	err := write()
	n.openIntents--
	n.harness.Settle(change.ID, err)
	if err != nil && change.Term == n.term {
		n.term, n.votedFor = term, votedFor
	}
	return err
}

// Load calls read, in which the store looks up an entry, and checks the result against the store's
// promises. read returns nil twice if there is no such entry. A read that overlaps a Persist may
// see either state, so it isn't checked. Neither is one before Recover, or without files.
func (n *Node) Load(index uint64, read func() (*ww.Entry, error)) {
	isSettled, lastIntent := n.hasRecovered && n.openIntents == 0, n.lastIntent
	entry, err := read()
	if isSettled && n.lastIntent == lastIntent {
		n.harness.Loaded(index, entry, err)
	}
}

// Halt ends the server's process, and doesn't return. That is a finding unless the disk has given
// this start an error, or is damaged. Then a call of panic, os.Exit, or log.Fatal is a Halt, too.
func (n *Node) Halt(reason error) {
	if n.HasFiles() {
		n.harness.Halt(fmt.Sprint(reason))
	} else {
		n.harness.Fail(fmt.Sprint(reason))
	}
	n.endProcess()
}

func (n *Node) requireFiles(method string) {
	if !n.HasFiles() {
		n.abortRun("the adapter calls " + method + " in a run without files; " +
			"declare ww.SupportsFiles, and use Save unless HasFiles() is true")
	}
}

// abortRun ends the run because of a mistake in the adapter, so the library gets no blame.
func (n *Node) abortRun(sentence string) {
	n.harness.Unobservable(sentence)
	n.endProcess()
}
