// Pointers and interfaces, and the cycles that they can form.

package codec

import (
	"fmt"
	"reflect"
	"unsafe"
)

// A cycleCheck detects a value that contains itself, by Brent's method, which allocates nothing.
// While the encoder descends, it remembers the reference at depth 1, then at depth 2, 4, 8, and so
// on. In a cycle, the remembered reference eventually comes up again.
type cycleCheck struct {
	depth int
	mark  reference
}

// A reference is a pointer, a slice, or a map. The address alone doesn't identify it, because a
// struct shares that with its first field, and a slice with its first half.
type reference struct {
	coder  *coder
	target unsafe.Pointer
	length int
}

func (t cycleCheck) enter(self *coder, target unsafe.Pointer, length int) cycleCheck {
	here := reference{self, target, length}
	if here == t.mark {
		panic(fmt.Sprintf("sim.Encode: a message can't hold a %v that contains itself", self.typ))
	}
	t.depth++
	if isPowerOfTwo := t.depth&(t.depth-1) == 0; isPowerOfTwo {
		t.mark = here
	}
	return t
}

// forPointer encodes nil as 0, and any other pointer as 1 and its target. Decoding always allocates
// a new target, so the receiver shares no memory with the sender.
func (c *Codec) forPointer(self *coder) (encoder, decoder) {
	element := c.coderOf(self.typ.Elem())
	encode := func(out []byte, value unsafe.Pointer, path cycleCheck) []byte {
		target := *(*unsafe.Pointer)(value)
		if target == nil {
			return append(out, 0)
		}
		return element.encode(append(out, 1), target, path.enter(self, target, 1))
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		target := (*unsafe.Pointer)(value)
		count, in := readNumber(in)
		if count == 0 {
			*target = nil
			return in
		}
		*target = reflect.New(element.typ).UnsafePointer()
		return element.decode(in, *target)
	}
	return encode, decode
}

// nameOfNil is the type name that encodes a nil interface. It isn't empty, because the bytes of
// Encode(0) would then decode as a nil interface.
const nameOfNil = "\x00"

// forInterface encodes the name of the value's actual type, followed by the value. Encoding
// registers that type, so users needn't.
func (c *Codec) forInterface(self *coder) (encoder, decoder) {
	encode := func(out []byte, value unsafe.Pointer, path cycleCheck) []byte {
		content := self.at(value).Elem()
		if !content.IsValid() {
			return appendText(out, nameOfNil)
		}
		if MixesVersions() {
			requireCommonType(content.Type())
		}
		actual := c.coderOf(content.Type())
		if actual.name == "" {
			c.register(actual)
		}
		return actual.encode(appendText(out, actual.name), addressOf(content), path)
	}
	decode := func(in []byte, value unsafe.Pointer) []byte {
		name, in := readText(in)
		if string(name) == nameOfNil {
			self.clear(value)
			return in
		}
		actual := c.byName[string(name)]
		if actual == nil {
			panic(fmt.Sprintf("sim.Decode: the data holds no %v%s", self.typ, checkTheType))
		}
		content, in := actual.decodeNew(in)
		self.at(value).Set(content)
		return in
	}
	return encode, decode
}

// register names a type that was found in an interface, so that the decoder can look it up. It
// panics if two types have the same name, as when two functions each declare one. Numbering them
// would make the bytes depend on the earlier runs in this process.
func (c *Codec) register(actual *coder) {
	named := actual.typ
	for named.Name() == "" && (named.Kind() == reflect.Pointer || named.Kind() == reflect.Slice) {
		named = named.Elem()
	}
	name := named.PkgPath() + actual.typ.String()
	if c.byName[name] != nil {
		panic(fmt.Sprintf("sim.Encode: interfaces hold two types named %v; rename one", actual.typ))
	}
	actual.name = name
	c.byName[name] = actual
}
