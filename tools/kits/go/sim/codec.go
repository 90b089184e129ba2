// Copies values into messages. Unlike encoding/gob, equal values always get equal bytes.

package sim

import (
	"encoding/binary"

	"whitewater/internal/codec"
)

// Encode returns the bytes of a value, or of the one that it points to. The whole value arrives,
// with its private fields, the types in its interfaces, and the difference between nil and empty.
// Only functions and channels are skipped: Decode leaves such a field of its target as it is, and
// those in a slice, a map, or an interface, or behind a pointer, arrive as nil. For anything else
// that can't arrive, such as a cycle or an unsafe.Pointer, Encode panics and names the type.
//
// A struct with its own MarshalBinary and UnmarshalBinary decides for itself what it sends. A
// time.Time keeps its instant, and the name and offset of its zone. As over a real network, the
// receiver gets a copy of what each pointer points to. So io.EOF arrives with its text, but ==
// tells it from the original.
//
// In a run with two versions, both need the same fields, and an interface can hold only a string,
// bytes, or a plain number. Otherwise, Whitewater refuses the run.
func Encode(value any) []byte { return codec.Exact.Encode(value) }

// Decode sets the value that target points to, which must have the type that Encode got. It returns
// the bytes that follow, so values can be appended to each other.
func Decode(data []byte, target any) (rest []byte) { return codec.Exact.Decode(data, target) }

// DecodeFromLibrary is like Decode, for bytes that the library may have damaged, such as a snapshot
// that it has stored or sent. So a panic counts against the library, and not against the adapter.
func DecodeFromLibrary(data []byte, target any) (rest []byte) { return Decode(data, target) }

func init() {
	codec.MixesVersions = func() bool {
		n := current.Load()
		return n != nil && n.MixesVersions
	}
	codec.Refuse = func(sentence string) { current.Load().abortRun(sentence) }
}

// decoder reads the header that this package puts before each message.
type decoder []byte

func (in *decoder) number() uint64 {
	value, size := binary.Uvarint(*in)
	*in = (*in)[size:]
	return value
}
