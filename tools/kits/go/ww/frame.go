// The encoding of frames and their fields.

package ww

import (
	"encoding/binary"
	"time"
)

// sizeOfFrame returns the size of the frame that begins here, including its four bytes of length.
func sizeOfFrame(start []byte) uint32 { return 4 + binary.LittleEndian.Uint32(start) }

// reader holds the fields of a frame that are still to be read. Missing ones are 0 or empty.
type reader []byte

func (in *reader) number() uint64 {
	if len(*in) < 8 {
		return 0
	}
	value := binary.LittleEndian.Uint64(*in)
	*in = (*in)[8:]
	return value
}

func (in *reader) flag() bool { return in.number() != 0 }

func (in *reader) time() time.Duration { return time.Duration(in.number()) * time.Microsecond }

func (in *reader) milliseconds() time.Duration { return in.time() * 1000 }

func (in *reader) bytes() []byte {
	size := in.number()
	value := (*in)[:size:size]
	*in = (*in)[size:]
	return value
}

func (in *reader) text() string { return string(in.bytes()) }

// writer collects the frames of an answer.
type writer struct {
	data     []byte
	complete int // the size of the frames that have ended
}

func (out *writer) begin(letter byte) *writer {
	out.data = append(out.data, 0, 0, 0, 0, letter)
	return out
}

func (out *writer) end() {
	frame := out.data[out.complete:]
	binary.LittleEndian.PutUint32(frame, uint32(len(frame)-4))
	out.complete = len(out.data)
}

// take returns the complete frames, which are valid until the next one begins.
func (out *writer) take() []byte {
	frames := out.data[:out.complete]
	out.data, out.complete = out.data[:0], 0
	return frames
}

func (out *writer) numbers(values ...uint64) *writer {
	begin := len(out.data)
	for cap(out.data)-begin < 8*len(values) {
		out.data = append(out.data[:cap(out.data)], 0)
	}
	out.data = out.data[:begin+8*len(values)]
	room := out.data[begin:]
	for i, value := range values {
		binary.LittleEndian.PutUint64(room[8*i:8*i+8], value)
	}
	return out
}

func (out *writer) flag(isSet bool) *writer {
	if isSet {
		return out.numbers(1)
	}
	return out.numbers(0)
}

// time writes a duration in microseconds. It rounds up, so that a tick never comes too early.
func (out *writer) time(value time.Duration) *writer {
	return out.numbers(uint64((value + time.Microsecond - 1) / time.Microsecond))
}

func (out *writer) bytes(value []byte) *writer {
	out.data = append(out.numbers(uint64(len(value))).data, value...)
	return out
}

func (out *writer) text(value string) *writer {
	out.data = append(out.numbers(uint64(len(value))).data, value...)
	return out
}
