// Structs, including those that can't be copied field by field, such as time.Time.

package codec

import (
	"encoding"
	"encoding/binary"
	"fmt"
	"reflect"
	"time"
	"unsafe"
)

// forStruct encodes a struct field by field, unless its type needs special treatment.
func (c *Codec) forStruct(self *coder) (encoder, decoder) {
	switch t := self.typ; {
	case t.ConvertibleTo(reflect.TypeOf(time.Time{})):
		return encodeTime, decodeTime
	case marshalsItself(t):
		return forMarshaler(t)
	// These types are identified by their address, which can't be sent.
	case t.PkgPath() == "unique" || t.PkgPath() == "reflect":
		return forZeroOnly(self, "a message")
	// Gob sends such a type, like big.Int, with its private data.
	case has[interface{ GobEncode() ([]byte, error) }](t):
		return Exact.forFields(t)
	default:
		return c.forFields(t)
	}
}

type field struct {
	*coder
	offset uintptr
}

// forFields encodes the fields that this codec sends, in their order and without their names.
func (c *Codec) forFields(t reflect.Type) (encoder, decoder) {
	var fields []field
	for i := 0; i < t.NumField(); i++ {
		if member := t.Field(i); c.sends(member) {
			fields = append(fields, field{c.coderOfField(t, member), member.Offset})
		}
	}
	encode := func(out []byte, value unsafe.Pointer, path cycleCheck) []byte {
		for _, member := range fields {
			out = member.encode(out, unsafe.Add(value, member.offset), path)
		}
		return out
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		for _, member := range fields {
			in = member.decode(in, unsafe.Add(value, member.offset))
		}
		return in
	}
	return encode, decode
}

func (c *Codec) sends(f reflect.StructField) bool {
	if c == LikeGob {
		isVisible := f.IsExported() || f.Anonymous && f.Type.Kind() == reflect.Struct
		return isVisible && f.Type.Kind() != reflect.UnsafePointer
	}
	// A message of protobuf caches a pointer to the description of its type, which is no data.
	isCache := f.Type.Name() == "MessageState" &&
		f.Type.PkgPath() == "google.golang.org/protobuf/internal/impl"
	return !isCache
}

// coderOfField returns the coder for a field. For an unsafe.Pointer, its panic names the field,
// because the type alone would be hard to find.
func (c *Codec) coderOfField(owner reflect.Type, f reflect.StructField) *coder {
	if f.Type.Kind() != reflect.UnsafePointer {
		return c.coderOf(f.Type)
	}
	self := &coder{typ: f.Type}
	self.encode, self.decode = forZeroOnly(self, fmt.Sprintf("the field %v.%s", owner, f.Name))
	return self
}

// has returns true if a type, or a pointer to it, has the methods of the interface I.
func has[I any](t reflect.Type) bool {
	methods := reflect.TypeFor[I]()
	return t.Implements(methods) || reflect.PointerTo(t).Implements(methods)
}

type marshaler interface {
	encoding.BinaryMarshaler
	encoding.BinaryUnmarshaler
}

// marshalsItself returns true if a struct has its own MarshalBinary and UnmarshalBinary. It returns
// false for struct{ time.Time; Term int }, whose inherited methods would lose Term.
func marshalsItself(t reflect.Type) bool {
	for i := 0; i < t.NumField(); i++ {
		if f := t.Field(i); f.Anonymous && has[encoding.BinaryMarshaler](f.Type) {
			return false
		}
	}
	return has[marshaler](t)
}

// forMarshaler encodes a type with its own MarshalBinary, and panics if that or UnmarshalBinary
// fails. ww.CrashOf recognizes this function by its name, and blames the library for such a panic.
func forMarshaler(t reflect.Type) (encoder, decoder) {
	encode := func(out []byte, value unsafe.Pointer, _ cycleCheck) []byte {
		data, err := reflect.NewAt(t, value).Interface().(marshaler).MarshalBinary()
		if err != nil {
			panic(fmt.Sprintf("sim.Encode: %v: %v", t, err))
		}
		return appendText(out, data)
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		data, in := readText(in)
		target := reflect.NewAt(t, value).Interface().(marshaler)
		if err := target.UnmarshalBinary(append([]byte(nil), data...)); err != nil {
			panic(fmt.Sprintf("sim.Decode: %v: %v", t, err))
		}
		return in
	}
	return encode, decode
}

const (
	inUTC = iota
	inLocalZone
	inOtherZone // the zone's name and offset follow in the encoding
)

// encodeTime appends a time and its zone. It is faster than MarshalBinary, which matters because
// each entry of hashicorp's log has a time. Both leave out the monotonic clock, which means nothing
// on another machine.
func encodeTime(out []byte, value unsafe.Pointer, _ cycleCheck) []byte {
	t := (*time.Time)(value)
	out = binary.AppendVarint(out, t.Unix())
	out = binary.AppendVarint(out, int64(t.Nanosecond()))
	switch t.Location() {
	case time.UTC:
		return append(out, inUTC)
	case time.Local:
		return append(out, inLocalZone)
	}
	name, offset := t.Zone()
	out = appendText(append(out, inOtherZone), name)
	return binary.AppendVarint(out, int64(offset))
}

func decodeTime(in []byte, value unsafe.Pointer) []byte {
	seconds, in := readSigned(in)
	nanoseconds, in := readSigned(in)
	zone, in := readZone(in)
	*(*time.Time)(value) = time.Unix(seconds, nanoseconds).In(zone)
	return in
}

func readZone(in []byte) (zone *time.Location, rest []byte) {
	kind, in := readNumber(in)
	switch kind {
	case inUTC:
		return time.UTC, in
	case inLocalZone:
		return time.Local, in
	}
	name, in := readText(in)
	offset, in := readSigned(in)
	return time.FixedZone(string(name), int(offset)), in
}
