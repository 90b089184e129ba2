// Copies values into messages. Unlike encoding/gob, equal values always get equal bytes.

package sim

import (
	"encoding"
	"encoding/binary"
	"fmt"
	"math"
	"reflect"
	"sort"
	"strings"
)

// Encode returns the bytes of a value, or of the one that it points to. Like encoding/gob, it
// leaves out private fields, functions, and channels, and uses MarshalBinary where a struct has it.
func Encode(value any) []byte {
	v := reflect.Indirect(reflect.ValueOf(value))
	return coderOf(v.Type()).encode(make([]byte, 0, 64), v)
}

// Decode sets the value that target points to, which must have the type that Encode got. It returns
// the bytes that follow, so values can be appended to each other.
func Decode(data []byte, target any) (rest []byte) {
	in, v := decoder(data), reflect.ValueOf(target).Elem()
	coderOf(v.Type()).decode(&in, v)
	return in
}

type decoder []byte

const endsEarly = "sim.Decode: the data ends early; does the target have the type that Encode got?"

func (in *decoder) number() uint64 {
	value, size := binary.Uvarint(*in)
	if size <= 0 {
		panic(endsEarly)
	}
	*in = (*in)[size:]
	return value
}

// bytes returns a copy, or nil if there are none.
func (in *decoder) bytes() []byte {
	size := in.number()
	if size > uint64(len(*in)) {
		panic(endsEarly)
	}
	value := append([]byte(nil), (*in)[:size]...)
	*in = (*in)[size:]
	return value
}

func appendBytes[T string | []byte](out []byte, value T) []byte {
	return append(binary.AppendUvarint(out, uint64(len(value))), value...)
}

// A coder handles the values of one type.
type coder struct {
	encode func(out []byte, v reflect.Value) []byte
	decode func(in *decoder, v reflect.Value)
}

// All servers of a run share a process, so the receiver knows each type that the sender has used.
var (
	coders      = map[reflect.Type]*coder{}
	typesByName = map[string]reflect.Type{}
)

func coderOf(t reflect.Type) *coder {
	c := coders[t]
	if c == nil {
		c = new(coder)
		coders[t] = c // first, because a type may contain itself
		*c = newCoder(t)
	}
	return c
}

func newCoder(t reflect.Type) coder {
	switch zero := reflect.Zero(t); {
	case t.Kind() == reflect.Bool:
		return numberCoder(func(v reflect.Value) uint64 { return bit(v.Bool()) },
			func(v reflect.Value, x uint64) { v.SetBool(x == 1) })
	case zero.CanUint():
		return numberCoder(reflect.Value.Uint, reflect.Value.SetUint)
	case zero.CanInt(): // the sign becomes the lowest bit
		return numberCoder(func(v reflect.Value) uint64 { return uint64(v.Int()<<1 ^ v.Int()>>63) },
			func(v reflect.Value, x uint64) { v.SetInt(int64(x>>1) ^ -int64(x&1)) })
	case zero.CanFloat():
		return numberCoder(func(v reflect.Value) uint64 { return math.Float64bits(v.Float()) },
			func(v reflect.Value, x uint64) { v.SetFloat(math.Float64frombits(x)) })
	case t.Kind() == reflect.String:
		return coder{
			func(out []byte, v reflect.Value) []byte { return appendBytes(out, v.String()) },
			func(in *decoder, v reflect.Value) { v.SetString(string(in.bytes())) }}
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return coder{
			func(out []byte, v reflect.Value) []byte { return appendBytes(out, v.Bytes()) },
			func(in *decoder, v reflect.Value) { v.SetBytes(in.bytes()) }}
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
		return listCoder(t)
	case t.Kind() == reflect.Map:
		return mapCoder(t)
	case t.Kind() == reflect.Pointer:
		return pointerCoder(t)
	case t.Kind() == reflect.Interface:
		return coder{encodeInterface, decodeInterface}
	case t.Kind() == reflect.Struct:
		return structCoder(t)
	}
	panic(fmt.Sprintf("sim.Encode: a message can't hold a %v", t))
}

func bit(isSet bool) uint64 {
	if isSet {
		return 1
	}
	return 0
}

func numberCoder(get func(reflect.Value) uint64, set func(reflect.Value, uint64)) coder {
	return coder{
		func(out []byte, v reflect.Value) []byte { return binary.AppendUvarint(out, get(v)) },
		func(in *decoder, v reflect.Value) { set(v, in.number()) }}
}

func listCoder(t reflect.Type) coder {
	element := coderOf(t.Elem())
	return coder{func(out []byte, v reflect.Value) []byte {
		out = binary.AppendUvarint(out, uint64(v.Len()))
		for i := 0; i < v.Len(); i++ {
			out = element.encode(out, v.Index(i))
		}
		return out
	}, func(in *decoder, v reflect.Value) {
		count := int(in.number())
		if count == 0 {
			v.Set(reflect.Zero(t))
		} else if t.Kind() == reflect.Slice {
			v.Set(reflect.MakeSlice(t, count, count))
		}
		for i := 0; i < count; i++ {
			element.decode(in, v.Index(i))
		}
	}}
}

func mapCoder(t reflect.Type) coder {
	key, element := coderOf(t.Key()), coderOf(t.Elem())
	return coder{func(out []byte, v reflect.Value) []byte {
		var pairs []string
		for each := v.MapRange(); each.Next(); {
			pairs = append(pairs, string(element.encode(key.encode(nil, each.Key()), each.Value())))
		}
		sort.Strings(pairs)
		return append(binary.AppendUvarint(out, uint64(len(pairs))), strings.Join(pairs, "")...)
	}, func(in *decoder, v reflect.Value) {
		v.Set(reflect.MakeMap(t))
		for count := in.number(); count > 0; count-- {
			v.SetMapIndex(key.decodeNew(in, t.Key()), element.decodeNew(in, t.Elem()))
		}
	}}
}

func (c *coder) decodeNew(in *decoder, t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	c.decode(in, v)
	return v
}

func pointerCoder(t reflect.Type) coder {
	target := coderOf(t.Elem())
	return coder{func(out []byte, v reflect.Value) []byte {
		if v.IsNil() {
			return append(out, 0)
		}
		return target.encode(append(out, 1), v.Elem())
	}, func(in *decoder, v reflect.Value) {
		if in.number() == 0 {
			v.Set(reflect.Zero(t))
		} else {
			v.Set(target.decodeNew(in, t.Elem()).Addr())
		}
	}}
}

func encodeInterface(out []byte, v reflect.Value) []byte {
	if v.IsNil() {
		return appendBytes(out, "")
	}
	t := v.Elem().Type()
	name := t.PkgPath() + t.String()
	typesByName[name] = t
	return coderOf(t).encode(appendBytes(out, name), v.Elem())
}

func decodeInterface(in *decoder, v reflect.Value) {
	if t := typesByName[string(in.bytes())]; t != nil {
		v.Set(coderOf(t).decodeNew(in, t))
	} else {
		v.Set(reflect.Zero(v.Type()))
	}
}

func structCoder(t reflect.Type) coder {
	pointer := reflect.New(t).Interface()
	if is[encoding.BinaryMarshaler](pointer) && is[encoding.BinaryUnmarshaler](pointer) {
		return coder{marshal, unmarshal}
	}
	var positions []int
	var fields []*coder
	for i := 0; i < t.NumField(); i++ {
		field := t.Field(i)
		kind := field.Type.Kind()
		isSent := field.IsExported() || field.Anonymous && kind == reflect.Struct
		if isSent && kind != reflect.Func && kind != reflect.Chan {
			positions, fields = append(positions, i), append(fields, coderOf(field.Type))
		}
	}
	return coder{func(out []byte, v reflect.Value) []byte {
		for i, field := range fields {
			out = field.encode(out, v.Field(positions[i]))
		}
		return out
	}, func(in *decoder, v reflect.Value) {
		for i, field := range fields {
			field.decode(in, v.Field(positions[i]))
		}
	}}
}

func marshal(out []byte, v reflect.Value) []byte {
	pointer := reflect.New(v.Type())
	pointer.Elem().Set(v)
	data, err := pointer.Interface().(encoding.BinaryMarshaler).MarshalBinary()
	if err != nil {
		panic(err)
	}
	return appendBytes(out, data)
}

func unmarshal(in *decoder, v reflect.Value) {
	target := v.Addr().Interface().(encoding.BinaryUnmarshaler)
	if err := target.UnmarshalBinary(in.bytes()); err != nil {
		panic(err)
	}
}
