// Arrays, slices, and maps. The last two begin with 0 for nil, or else with their length plus 1.

package codec

import (
	"encoding/binary"
	"reflect"
	"sort"
	"strings"
	"unsafe"
)

func (c *coder) encodeEach(out []byte, first unsafe.Pointer, count int, path cycleCheck) []byte {
	for i, size := 0, int(c.typ.Size()); i < count; i++ {
		out = c.encode(out, unsafe.Add(first, i*size), path)
	}
	return out
}

func (c *coder) decodeEach(in []byte, first unsafe.Pointer, count int) []byte {
	for i, size := 0, int(c.typ.Size()); i < count; i++ {
		in = c.decode(in, unsafe.Add(first, i*size))
	}
	return in
}

func (c *Codec) forArray(t reflect.Type) (encoder, decoder) {
	element, count := c.coderOf(t.Elem()), t.Len()
	encode := func(out []byte, value unsafe.Pointer, path cycleCheck) []byte {
		return element.encodeEach(out, value, count, path)
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		return element.decodeEach(in, value, count)
	}
	return encode, decode
}

// slice has the layout of any slice.
type slice struct {
	first            unsafe.Pointer
	length, capacity int
}

// forSlice encodes a slice as its length plus 1, followed by its elements. 0 stands for nil. For
// LikeGob, an empty slice arrives as nil, too, as it does with gob.
func (c *Codec) forSlice(self *coder) (encoder, decoder) {
	element := c.coderOf(self.typ.Elem())
	holdsBytes := element.typ.Kind() == reflect.Uint8
	encode := func(out []byte, value unsafe.Pointer, path cycleCheck) []byte {
		s := (*slice)(value)
		if s.first == nil || s.length == 0 && c == LikeGob {
			return append(out, 0)
		}
		out = binary.AppendUvarint(out, uint64(s.length)+1)
		if holdsBytes {
			return append(out, *(*[]byte)(value)...)
		}
		return element.encodeEach(out, s.first, s.length, path.enter(self, s.first, s.length))
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		header, in := readNumber(in)
		if header == 0 {
			*(*slice)(value) = slice{}
			return in
		}
		if holdsBytes {
			data, rest := split(in, header-1)
			*(*[]byte)(value) = append([]byte{}, data...)
			return rest
		}
		length := int(header - 1)
		first := reflect.MakeSlice(self.typ, length, length).UnsafePointer()
		*(*slice)(value) = slice{first, length, length}
		return element.decodeEach(in, first, length)
	}
	return encode, decode
}

// forMap encodes a map as its size plus 1, or 0 for nil, followed by its pairs. It sorts the
// encoded pairs, so that the bytes don't depend on the order of iteration.
func (c *Codec) forMap(self *coder) (encoder, decoder) {
	keys, elements := c.coderOf(self.typ.Key()), c.coderOf(self.typ.Elem())
	encode := func(out []byte, value unsafe.Pointer, path cycleCheck) []byte {
		table := self.at(value)
		if table.IsNil() {
			return append(out, 0)
		}
		path = path.enter(self, table.UnsafePointer(), table.Len())
		key, element := reflect.New(keys.typ).Elem(), reflect.New(elements.typ).Elem()
		pairs := make([]string, 0, table.Len())
		var pair []byte
		for iterator := table.MapRange(); iterator.Next(); {
			key.SetIterKey(iterator)
			element.SetIterValue(iterator)
			pair = keys.encode(pair[:0], addressOf(key), path)
			pair = elements.encode(pair, addressOf(element), path)
			pairs = append(pairs, string(pair))
		}
		sort.Strings(pairs)
		return append(binary.AppendUvarint(out, uint64(len(pairs))+1), strings.Join(pairs, "")...)
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		header, in := readNumber(in)
		if header == 0 {
			self.clear(value)
			return in
		}
		table := reflect.MakeMap(self.typ)
		for left := header - 1; left > 0; left-- {
			var key, element reflect.Value
			key, in = keys.decodeNew(in)
			element, in = elements.decodeNew(in)
			table.SetMapIndex(key, element)
		}
		self.at(value).Set(table)
		return in
	}
	return encode, decode
}
