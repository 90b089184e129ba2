// The format of an entry in the log.

package store

import (
	"encoding/binary"
	"hash/crc32"

	"example/raft"
)

// A record has a checksum of all that follows, the command's length, the last index that was
// durable when the record was written, the term, and the command. The checksum covers those
// numbers, so a run of zeros is no valid record.
type record []byte

const lengthAt, durableAt, termAt, commandAt = 4, 8, 12, 16

func newRecord(entry raft.Entry, durable int) record {
	r := append(make(record, commandAt), entry.Command...)
	binary.BigEndian.PutUint32(r[lengthAt:], uint32(len(entry.Command)))
	binary.BigEndian.PutUint32(r[durableAt:], uint32(durable))
	binary.BigEndian.PutUint32(r[termAt:], uint32(entry.Term))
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

func (r record) durable() int { return int(binary.BigEndian.Uint32(r[durableAt:])) }

func (r record) entry() raft.Entry {
	return raft.Entry{Term: int(binary.BigEndian.Uint32(r[termAt:])), Command: r[commandAt:]}
}
