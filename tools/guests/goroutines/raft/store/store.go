// Package store keeps the state of a Raft in two files: `log` has one record for each entry, and
// `meta` has the term and the vote. It knows nothing of Whitewater.
//
// A call that has failed can be repeated, unless its error is ErrBroken.
package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"example/raft"
)

// Mistake is a mistake that shows only after a crash. With "", the store is correct.
type Mistake string

const (
	IgnoredSyncError  Mistake = "ignored-sync-error"  // a failed sync of the log counts as done
	TornTail          Mistake = "torn-tail"           // recovery checks lengths, but no checksums
	StaleDurableIndex Mistake = "stale-durable-index" // a truncation doesn't lower Store.durable
	TrustedCache      Mistake = "trusted-cache"       // recovery doesn't write the log again
	NoRename          Mistake = "no-rename"           // `meta` is replaced in place
	NoFolderSync      Mistake = "no-folder-sync"      // no sync follows the rename
	NoParentSync      Mistake = "no-parent-sync"      // nothing syncs the name of the folder itself
	RotAsTornTail     Mistake = "rot-as-torn-tail"    // recovery cuts the log at any bad record
)

// Mistakes lists all mistakes.
var Mistakes = []Mistake{IgnoredSyncError, TornTail, StaleDurableIndex, TrustedCache, NoRename,
	NoFolderSync, NoParentSync, RotAsTornTail}

// ErrBroken means that the store no longer knows what its files hold. The process must end.
var ErrBroken = errors.New("the store is broken")

// Store is the disk of one server. Any goroutine may call its methods.
type Store struct {
	folder  string
	mistake Mistake
	log     *os.File

	writing sync.Mutex // is held throughout a change, and guards the next three fields
	size    int64      // bytes in the log file, including those of a failed write
	durable int        // the last index that has been synced
	refusal error      // the answer to all changes after Close or a failed sync

	mu   sync.Mutex // is never held during a sync, so a read doesn't wait for one
	ends []int64    // entry i lies between ends[i-1] and ends[i]; a change needs both locks
}

// Open creates or recovers the store in a folder whose parent exists. The state that it returns is
// durable. It fails if a bit has flipped in `meta`, or in the log before its last append.
func Open(folder string, mistake Mistake) (*Store, raft.State, error) {
	if err := os.Mkdir(folder, 0o700); err != nil && !errors.Is(err, os.ErrExist) {
		return nil, raft.State{}, err
	}
	log, err := os.OpenFile(filepath.Join(folder, "log"), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, raft.State{}, err
	}
	s := &Store{folder: folder, mistake: mistake, log: log, ends: []int64{0}}
	state, err := s.recoverState()
	if err != nil {
		return nil, raft.State{}, errors.Join(err, log.Close())
	}
	return s, state, nil
}

func (s *Store) recoverState() (state raft.State, err error) {
	if state.Term, state.VotedFor, err = s.readVote(); err != nil {
		return state, err
	}
	if state.Log, err = s.recoverLog(); err != nil {
		return state, err
	}
	// ext4 and XFS have saved the name of a new folder along with the log. POSIX doesn't say so.
	if s.mistake != NoParentSync {
		if err := s.syncFolder(filepath.Join(s.folder, "..")); err != nil {
			return state, err
		}
	}
	// Sync the folder: the log may be new, or a crash may have followed the rename of `meta.tmp`.
	return state, s.syncFolder(s.folder)
}

// Close waits for the change in progress, syncs the log, and closes it.
func (s *Store) Close() error {
	s.writing.Lock()
	defer s.writing.Unlock()
	err := s.syncEntries()
	s.refusal = os.ErrClosed
	return errors.Join(err, s.log.Close())
}

// sync breaks the store if it fails. Linux marks the pages that it couldn't write as clean, so a
// second sync would succeed without saving them.
func (s *Store) sync(file *os.File) error {
	err := file.Sync()
	if err == nil || s.mistake == IgnoredSyncError && file == s.log {
		return nil
	}
	s.refusal = fmt.Errorf("%w: %w", ErrBroken, err)
	return s.refusal
}

// syncFolder makes the names in a folder durable.
func (s *Store) syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(s.sync(folder), folder.Close())
}
