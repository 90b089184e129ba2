// The file `log`, which changes only at its end.

package store

import (
	"fmt"
	"io"

	"example/raft"
)

// Append replaces the log from the index `first` on. The entries are durable only after Sync.
// REQUIRES: the log has all entries before `first`.
func (s *Store) Append(first int, entries []raft.Entry) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if s.refusal != nil {
		return s.refusal
	}
	offset := s.ends[first-1]
	if offset < s.size {
		if err := s.truncate(first - 1); err != nil {
			return err
		}
	}
	var data []byte
	var ends []int64
	for _, entry := range entries {
		data = append(data, newRecord(entry, s.durable)...)
		ends = append(ends, offset+int64(len(data)))
	}
	s.size += int64(len(data)) // if the write fails halfway, the next call cuts that half off
	if _, err := s.log.WriteAt(data, offset); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ends = append(s.ends, ends...)
	return nil
}

// Sync makes all entries durable. It costs nothing if they already are.
func (s *Store) Sync() error {
	s.writing.Lock()
	defer s.writing.Unlock()
	return s.syncEntries()
}

// Entry reads an entry from the file. It returns nil if the log has no such index.
func (s *Store) Entry(index int) (*raft.Entry, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if index < 1 || index >= len(s.ends) {
		return nil, nil
	}
	r := make(record, s.ends[index]-s.ends[index-1])
	if _, err := s.log.ReadAt(r, s.ends[index-1]); err != nil {
		return nil, err
	}
	if !r.isIntact() {
		return nil, fmt.Errorf("%w: entry %d is damaged", ErrBroken, index)
	}
	entry := r.entry()
	return &entry, nil
}

func (s *Store) syncEntries() error {
	last := len(s.ends) - 1
	if s.refusal != nil || last <= s.durable {
		return s.refusal
	}
	if err := s.sync(s.log); err != nil {
		return err
	}
	s.durable = last
	return nil
}

// truncate removes all that follows the entry `last`, and syncs. Suppose that a new 5 replaces
// 5 and 6. Without this sync, a power loss could keep the new 5 and the old size, and so the old 6.
func (s *Store) truncate(last int) error {
	s.mu.Lock()
	s.ends = s.ends[:last+1]
	s.mu.Unlock()
	if s.mistake != StaleDurableIndex {
		s.durable = min(s.durable, last)
	}
	if err := s.log.Truncate(s.ends[last]); err != nil {
		return err
	}
	s.size = s.ends[last]
	return s.sync(s.log)
}

// recoverLog returns the entries before the first bad record, and cuts off the rest. It returns an
// error instead if a crash can't have torn that record.
func (s *Store) recoverLog() ([]raft.Entry, error) {
	data, err := io.ReadAll(s.log)
	if err != nil {
		return nil, err
	}
	var entries []raft.Entry
	var end int64
	for r := firstRecord(data); r != nil; r = firstRecord(data[end:]) {
		if s.mistake != TornTail && !r.isIntact() {
			break
		}
		end += int64(len(r))
		entries, s.ends = append(entries, r.entry()), append(s.ends, end)
	}
	if next := len(entries) + 1; s.mistake != RotAsTornTail && wasDurable(next, data[end:]) {
		return nil, fmt.Errorf("entry %d is damaged", next)
	}
	// Say the sync of entry 7 failed, and the process ended. We have just read 7 from the page
	// cache, and will acknowledge it. Linux takes its page for clean, so we must write it again.
	if s.mistake != TrustedCache {
		if _, err := s.log.WriteAt(data[:end], 0); err != nil {
			return nil, err
		}
	}
	if err := s.truncate(len(entries)); err != nil {
		return nil, err
	}
	s.durable = len(entries)
	return entries, nil
}

// wasDurable returns true if some intact record in `rest` was written after an entry had been
// synced. It tries each offset, because the damage may have hit a length.
//
// An intact record alone proves nothing. If one append has the entries 5 and 6, a power loss can
// keep the block of 6, and lose that of 5.
func wasDurable(index int, rest []byte) bool {
	for offset := range rest {
		if r := firstRecord(rest[offset:]); r != nil && r.isIntact() && r.durable() >= index {
			return true
		}
	}
	return false
}
