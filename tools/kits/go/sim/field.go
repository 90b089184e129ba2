// Reads the private fields that Status needs.

package sim

import (
	"fmt"
	"reflect"
	"strings"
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
	t, wanted := value.Type(), reflect.TypeOf((*T)(nil)).Elem()
	if t.Kind() != wanted.Kind() || !t.ConvertibleTo(wanted) || !wanted.ConvertibleTo(t) {
		panic(fmt.Sprintf("sim.Field: %s of %T is a %v, not a %v", path, object, t, wanted))
	}
	return (*T)(value.Addr().UnsafePointer())
}
