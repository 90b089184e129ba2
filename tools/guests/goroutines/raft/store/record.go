// The format of an entry in the log.

package store

import (
	"encoding/binary"
	"hash/crc32"

	"example/raft"
)

// A record has a checksum of all that follows, the command's length, the term, and the command.
// The checksum covers the length and the term, so a run of zeros is no valid record.
type record []byte

const lengthAt, termAt, commandAt = 4, 8, 16

func newRecord(entry raft.Entry) record {
	r := append(make(record, commandAt), entry.Command...)
	binary.BigEndian.PutUint32(r[lengthAt:], uint32(len(entry.Command)))
	binary.BigEndian.PutUint64(r[termAt:], uint64(entry.Term))
	binary.BigEndian.PutUint32(r, crc32.ChecksumIEEE(r[lengthAt:]))
	return r
}

// firstRecord returns nil if the data ends before its first record does.
func firstRecord(data []byte) record {
	if len(data) < commandAt {
		return nil
	}
	size := commandAt + int64(binary.BigEndian.Uint32(data[lengthAt:]))
	if size > int64(len(data)) {
		return nil
	}
	return data[:size:size]
}

func (r record) isIntact() bool {
	return binary.BigEndian.Uint32(r) == crc32.ChecksumIEEE(r[lengthAt:])
}

func (r record) entry() raft.Entry {
	return raft.Entry{Term: int(binary.BigEndian.Uint64(r[termAt:])), Command: r[commandAt:]}
}
