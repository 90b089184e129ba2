// Package codec turns values into repeatable bytes. sim.Encode states the contract.
//
// It reaches values through unsafe pointers, because package reflect can't set private fields. That
// is sound because a coder gets only the address of a value of the type that it was made for.
package codec

import (
	"fmt"
	"reflect"
	"unsafe"
)

// A Codec encodes and decodes values, and remembers the types that it has met. All servers of one
// version share a process, so the receiver knows each type that the sender has used. Only one
// server runs at a time, so a Codec needs no lock.
type Codec struct {
	coders map[reflect.Type]*coder
	byName map[string]*coder // for the types in interfaces
}

var (
	// Exact encodes everything except functions and channels, and panics if it can't.
	Exact = newCodec()

	// LikeGob leaves out private fields, functions, and channels, and makes empty slices nil. The
	// transport of MIT's course does so, and a solution with a field `term` must fail here, too.
	LikeGob = newCodec()
)

func newCodec() *Codec { return &Codec{map[reflect.Type]*coder{}, map[string]*coder{}} }

// Encode returns the bytes of a value. For a pointer, it encodes the value that it leads to.
func (c *Codec) Encode(value any) []byte {
	v := reflect.ValueOf(value)
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if !v.IsValid() {
		panic(fmt.Sprintf("sim.Encode: the message is a nil %T", value))
	}
	self, out := c.coderOf(v.Type()), make([]byte, 0, 64)
	if MixesVersions() {
		out = append(out, c.headerOf(self)...)
	}
	return self.encode(out, addressOf(v), cycleCheck{})
}

// Decode sets the value that target points to, and returns the bytes that follow.
func (c *Codec) Decode(data []byte, target any) (rest []byte) {
	v := reflect.ValueOf(target)
	if v.Kind() != reflect.Pointer || v.IsNil() {
		panic(fmt.Sprintf("sim.Decode: the target, a %T, points to nothing", target))
	}
	// Encode(request) and Decode(data, &request) belong together, even if request is a pointer.
	for v = v.Elem(); v.Kind() == reflect.Pointer; v = v.Elem() {
		v.Set(reflect.New(v.Type().Elem()))
	}
	self := c.coderOf(v.Type())
	if MixesVersions() {
		data = c.withoutHeader(data, self)
	}
	return self.decode(data, addressOf(v))
}

// addressOf returns the address of a value, or of a copy if the value isn't addressable.
func addressOf(v reflect.Value) unsafe.Pointer {
	if v.CanAddr() {
		return unsafe.Pointer(v.UnsafeAddr())
	}
	pointer := reflect.New(v.Type())
	pointer.Elem().Set(v)
	return pointer.UnsafePointer()
}

type (
	encoder func(out []byte, value unsafe.Pointer, path cycleCheck) []byte
	decoder func(in []byte, value unsafe.Pointer) (rest []byte)
)

// A coder handles the values of one type.
type coder struct {
	typ    reflect.Type
	name   string // empty until a value of this type is found in an interface
	header []byte // nil until a run with two versions needs it
	encode encoder
	decode decoder
}

func (c *coder) at(value unsafe.Pointer) reflect.Value { return reflect.NewAt(c.typ, value).Elem() }

func (c *coder) clear(value unsafe.Pointer) { c.at(value).Set(reflect.Zero(c.typ)) }

func (c *coder) decodeNew(in []byte) (value reflect.Value, rest []byte) {
	pointer := reflect.New(c.typ)
	return pointer.Elem(), c.decode(in, pointer.UnsafePointer())
}

func (c *Codec) coderOf(t reflect.Type) *coder {
	self := c.coders[t]
	if self == nil {
		self = &coder{typ: t}
		c.coders[t] = self // register it before filling it in, because a type may contain itself
		self.encode, self.decode = c.choose(self)
	}
	return self
}

// choose returns the encoder and the decoder for a type, according to its kind.
func (c *Codec) choose(self *coder) (encoder, decoder) {
	switch self.typ.Kind() {
	case reflect.String:
		return encodeString, decodeString
	case reflect.Array:
		return c.forArray(self.typ)
	case reflect.Complex128:
		return c.forArray(reflect.TypeOf([2]float64{}))
	case reflect.Slice:
		return c.forSlice(self)
	case reflect.Map:
		return c.forMap(self)
	case reflect.Pointer:
		return c.forPointer(self)
	case reflect.Interface:
		return c.forInterface(self)
	case reflect.Struct:
		return c.forStruct(self)
	case reflect.Func, reflect.Chan: // like a struct without fields, they need no bytes
		return c.forFields(reflect.TypeOf(struct{}{}))
	case reflect.UnsafePointer:
		return forZeroOnly(self, "a message")
	default:
		return forNumber(self.typ)
	}
}

// forZeroOnly returns functions that accept only the zero value of a type, and panic for any other.
// It is for types such as unsafe.Pointer, whose values mean nothing to another server.
func forZeroOnly(self *coder, place string) (encoder, decoder) {
	encode := func(out []byte, value unsafe.Pointer, _ cycleCheck) []byte {
		if !self.at(value).IsZero() {
			panic(fmt.Sprintf("sim.Encode: %s can't hold a %v", place, self.typ))
		}
		return out
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		self.clear(value)
		return in
	}
	return encode, decode
}
