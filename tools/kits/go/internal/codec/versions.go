// Guards a run in which two versions of a program exchange values.
//
// The encoding has no names of fields. If the new version adds one to its AppendEntries, the old one
// reads nonsense, although the library's real codec might skip that field. That would be our
// mistake and not the library's. So each value then begins with a hash of its type's layout, and
// the run is refused if the receiver has another one.

package codec

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"reflect"
)

// Package sim sets these. Refuse ends the run without blaming the library, and doesn't return.
var (
	MixesVersions = func() bool { return false }
	Refuse        func(sentence string)
)

const (
	layoutMark  = "\xffww\xfe"
	useOwnCodec = "; with ww.Start.MixesVersions, use the library's own codec"
)

// commonValues have the only types that an interface can carry to another process. A receiver knows
// no other type unless it happens to have sent one itself.
var commonValues = []any{"", []byte(nil), false, 0, int32(0), int64(0), uint(0), uint32(0),
	uint64(0), 0.0}

func requireCommonType(actual reflect.Type) {
	for _, value := range commonValues {
		if reflect.TypeOf(value) == actual {
			return
		}
	}
	Refuse(fmt.Sprintf("sim.Encode can't pass an interface with a %v to another version%s",
		actual, useOwnCodec))
}

// headerOf returns the mark and the hash that begin a value of the coder's type.
func (c *Codec) headerOf(self *coder) []byte {
	if self.header == nil {
		hash := crc32.ChecksumIEEE([]byte(c.layoutOf(self.typ, map[reflect.Type]int{})))
		self.header = binary.LittleEndian.AppendUint32([]byte(layoutMark), hash)
	}
	return self.header
}

// withoutHeader checks the header, and returns the bytes after it. A value that was encoded outside
// of any server, such as Raft.FirstEntry, has none.
func (c *Codec) withoutHeader(data []byte, target *coder) []byte {
	header := c.headerOf(target)
	if len(data) < len(header) || !bytes.HasPrefix(data, []byte(layoutMark)) {
		return data
	}
	if !bytes.HasPrefix(data, header) {
		Refuse(fmt.Sprintf("sim.Decode needs the same fields of %v in both versions%s",
			target.typ, useOwnCodec))
	}
	return data[len(header):]
}

// layoutOf describes all that decides a type's encoding. `seen` numbers the types around it, because
// one may contain itself.
func (c *Codec) layoutOf(t reflect.Type, seen map[reflect.Type]int) string {
	if number, isSeen := seen[t]; isSeen {
		return fmt.Sprint("type ", number)
	}
	depth := len(seen)
	seen[t] = depth
	defer delete(seen, t)
	layout := t.Kind().String()
	switch t.Kind() {
	case reflect.Array:
		layout += fmt.Sprint(t.Len()) + c.layoutOf(t.Elem(), seen)
	case reflect.Slice, reflect.Pointer:
		layout += c.layoutOf(t.Elem(), seen)
	case reflect.Map:
		layout += c.layoutOf(t.Key(), seen) + c.layoutOf(t.Elem(), seen)
	case reflect.Struct:
		for i := 0; i < t.NumField() && !marshalsItself(t); i++ {
			if member := t.Field(i); c.sends(member) {
				layout += member.Name + c.layoutOf(member.Type, seen)
			}
		}
	}
	return "(" + layout + ")"
}

func init() {
	for _, codec := range []*Codec{Exact, LikeGob} {
		for _, value := range commonValues {
			codec.register(codec.coderOf(reflect.TypeOf(value)))
		}
	}
}
