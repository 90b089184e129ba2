// Copies values into messages. Unlike encoding/gob, equal values always get equal bytes.

package sim

import (
	"encoding/binary"

	"whitewater/internal/codec"
)

// Encode returns the bytes of a value, or of the one that it points to. The whole value arrives,
// with its private fields, the types in its interfaces, and the difference between nil and empty.
// Otherwise, Encode panics and names the type. It does so for a cycle, and for a function or a
// channel that isn't nil.
//
// A struct with its own MarshalBinary and UnmarshalBinary decides for itself what it sends. A
// time.Time keeps its instant, and the name and offset of its zone. As over a real network, the
// receiver gets a copy of what each pointer points to. So io.EOF arrives with its text, but ==
// tells it from the original.
func Encode(value any) []byte { return codec.Exact.Encode(value) }

// Decode sets the value that target points to, which must have the type that Encode got. It returns
// the bytes that follow, so values can be appended to each other.
func Decode(data []byte, target any) (rest []byte) { return codec.Exact.Decode(data, target) }

// decoder reads the header that this package puts before each message.
type decoder []byte

func (in *decoder) number() uint64 {
	value, size := binary.Uvarint(*in)
	*in = (*in)[size:]
	return value
}
