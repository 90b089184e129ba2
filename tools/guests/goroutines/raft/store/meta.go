// The file `meta`: one line with the term, the vote, and their checksum.

package store

import (
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
)

const voteFormat = "term %d vote %d"

func metaLine(term, votedFor int) string {
	return withChecksum(fmt.Sprintf(voteFormat, term, votedFor))
}

func withChecksum(text string) string {
	return fmt.Sprintf("%s checksum %08x\n", text, crc32.ChecksumIEEE([]byte(text)))
}

// SaveVote returns once the term and the vote are durable. A crash leaves both old or both new.
func (s *Store) SaveVote(term, votedFor int) error {
	return s.replaceFile("meta", metaLine(term, votedFor))
}

func (s *Store) replaceFile(name, line string) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if s.refusal != nil {
		return s.refusal
	}
	path := filepath.Join(s.folder, name)
	if s.mistake == NoRename {
		return s.writeFile(path, line)
	}
	if err := s.writeFile(path+".tmp", line); err != nil {
		return err
	}
	if err := os.Rename(path+".tmp", path); err != nil {
		return err
	}
	if s.mistake == NoFolderSync {
		return nil
	}
	return s.syncFolder(s.folder)
}

// writeFile is os.WriteFile with a sync. Without that, a rename can reach the disk before the data.
func (s *Store) writeFile(path, content string) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	if _, err = file.WriteString(content); err == nil {
		err = s.sync(file)
	}
	return errors.Join(err, file.Close())
}

func (s *Store) readVote() (term, votedFor int, err error) {
	line, err := os.ReadFile(filepath.Join(s.folder, "meta"))
	if errors.Is(err, os.ErrNotExist) {
		return 0, 0, nil
	} else if err != nil {
		return 0, 0, err
	}
	_, err = fmt.Sscanf(string(line), voteFormat, &term, &votedFor)
	if err != nil || string(line) != metaLine(term, votedFor) {
		return 0, 0, errors.New("meta is damaged")
	}
	return term, votedFor, nil
}
