// Optional files that hold one index each, such as the commit index, and its checksum.

package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// SaveIndex returns once the file with this name durably holds the index.
func (s *Store) SaveIndex(name string, index int) error {
	return s.replaceFile(name, withChecksum(fmt.Sprint(index)))
}

// Index returns what SaveIndex has last saved under this name, or else 0.
func (s *Store) Index(name string) (index int, err error) {
	line, err := os.ReadFile(filepath.Join(s.folder, name))
	if errors.Is(err, os.ErrNotExist) {
		return 0, nil
	} else if err != nil {
		return 0, err
	}
	_, err = fmt.Sscan(string(line), &index)
	if err != nil || string(line) != withChecksum(fmt.Sprint(index)) {
		return 0, errors.New(name + " is damaged")
	}
	return index, nil
}
