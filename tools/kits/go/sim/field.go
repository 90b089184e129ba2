// Reads the private fields that Status needs.

package sim

import (
	"fmt"
	"reflect"
	"strings"
	"unsafe"
)

// Field returns the address of a field of the struct that object points to, even of a private one:
//
//	term := sim.Field[uint64](r, "state.currentTerm")
//
// The path may pass pointers, which must not be nil. T may also be the underlying type of the
// field, such as int for a private type of roles. It panics if there is no such field.
func Field[T any](object any, path string) *T {
	value := reflect.ValueOf(object)
	for _, name := range strings.Split(path, ".") {
		for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
			value = value.Elem()
		}
		if value.Kind() != reflect.Struct || !value.FieldByName(name).CanAddr() {
			panic(fmt.Sprintf("sim.Field: %T has no field %s", object, path))
		}
		value = value.FieldByName(name)
	}
	t, wanted := value.Type(), reflect.TypeFor[T]()
	if !canBeReadAs(t, wanted) {
		panic(fmt.Sprintf("sim.Field: %s of %T is a %v, not a %v", path, object, t, wanted))
	}
	return (*T)(value.Addr().UnsafePointer())
}

// FindField is like Field, but needs only the type of the struct. So main can refuse a version of
// the library that lacks the field, before a panic passes for a bug of that library:
//
//	termOf, err := sim.FindField[raft.Raft, uint64]("state.currentTerm")
//
// The path may pass pointers, but no interfaces. The returned function gives nil while one of them
// is nil. It uses no reflection, so it is fast enough for Status.
func FindField[Struct, T any](path string) (func(*Struct) *T, error) {
	outer, wanted := reflect.TypeFor[Struct](), reflect.TypeFor[T]()
	place := fieldPlace{fieldType: outer}
	for _, name := range strings.Split(path, ".") {
		if !place.enter(name) {
			return nil, fmt.Errorf("%v has no field %s", outer, path)
		}
	}
	if !canBeReadAs(place.fieldType, wanted) {
		return nil, fmt.Errorf("%s of %v is a %v, not a %v", path, outer, place.fieldType, wanted)
	}
	return func(object *Struct) *T { return (*T)(place.in(unsafe.Pointer(object))) }, nil
}

func canBeReadAs(t, wanted reflect.Type) bool {
	return t.Kind() == wanted.Kind() && t.ConvertibleTo(wanted) && wanted.ConvertibleTo(t)
}

// fieldPlace says how to get from the address of a struct to that of a field.
type fieldPlace struct {
	pointers  []uintptr // the offset of each pointer on the way, from the target of the one before
	offset    uintptr   // the field's offset within the last pointer's target
	fieldType reflect.Type
}

// enter descends into the named field of the current struct, and returns false if there is none.
func (p *fieldPlace) enter(name string) bool {
	p.followPointers()
	if p.fieldType.Kind() != reflect.Struct {
		return false
	}
	field, ok := p.fieldType.FieldByName(name)
	for _, position := range field.Index { // several, if an embedded struct has the field
		p.followPointers()
		step := p.fieldType.Field(position)
		p.offset += step.Offset
		p.fieldType = step.Type
	}
	return ok
}

func (p *fieldPlace) followPointers() {
	for p.fieldType.Kind() == reflect.Pointer {
		p.pointers = append(p.pointers, p.offset)
		p.offset = 0
		p.fieldType = p.fieldType.Elem()
	}
}

func (p *fieldPlace) in(object unsafe.Pointer) unsafe.Pointer {
	for _, offset := range p.pointers {
		object = *(*unsafe.Pointer)(unsafe.Add(object, offset))
		if object == nil {
			return nil
		}
	}
	return unsafe.Add(object, p.offset)
}
