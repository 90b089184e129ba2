// The things that TCP does besides losing and delaying whole messages: a connection breaks in the
// middle of a call, and a write or a read blocks.

package main

import (
	"bytes"
	"io"
	"math/rand"
	"time"

	"whitewater/sim"
)

// One in this many calls is struck. Snapshots are rare, and their streams are long.
const oddsForRequests, oddsForSnapshots = 50, 3

// A write blocks for up to a heartbeat interval, and a snapshot for up to an election timeout.
const longestWrite, longestSnapshot = 100 * time.Millisecond, time.Second

type transportFaults struct{ breaks, delays randomFaults }

func newTransportFaults(n *sim.Node) (f transportFaults) {
	if n.Options["connections"] == "breaking" {
		f.breaks.begin()
	}
	if n.Options["sends"] == "late" {
		f.delays.begin()
	}
	return f
}

func (f *transportFaults) delayWrite() { f.delays.delay(oddsForRequests, longestWrite) }

// truncate returns the part of a snapshot that leaves before the connection breaks, if it does.
func (f *transportFaults) truncate(data []byte) (sent []byte, isBroken bool) {
	if len(data) == 0 || !f.breaks.strikes(oddsForSnapshots) {
		return data, false
	}
	return data[:rand.Intn(len(data))], true
}

// snapshotStream is the receiving end of a snapshot. The library reads it in its main goroutine, so
// only heartbeats are handled while a read blocks.
type snapshotStream struct {
	unread *bytes.Reader
	end    error // what a read returns after the last byte
	faults *transportFaults
	size   int64 // of the whole snapshot
}

// newSnapshotStream returns a stream of the bytes that have arrived. If they are fewer than `size`,
// the connection was either reset or closed, and the latter looks like the end of the snapshot.
func (f *transportFaults) newSnapshotStream(arrived []byte, size int64) *snapshotStream {
	stream := &snapshotStream{bytes.NewReader(arrived), io.EOF, f, size}
	if int64(len(arrived)) < size && rand.Intn(2) == 0 {
		stream.end = errReset
	}
	return stream
}

func (s *snapshotStream) Read(buffer []byte) (int, error) {
	if s.unread.Len() == 0 {
		if arrived := s.unread.Size(); arrived < s.size {
			sim.NoteFault("a snapshot's stream was cut after %d of %d bytes", arrived, s.size)
			s.size = arrived // so that another read doesn't repeat it
		}
		return 0, s.end
	}
	s.faults.delays.delay(oddsForSnapshots, longestSnapshot)
	return s.unread.Read(buffer)
}
