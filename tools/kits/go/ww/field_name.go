// Finds a private field that another version or a fork of a library has renamed.

package ww

import (
	"reflect"
	"strings"
)

// FieldPath returns a path of fields, such as "raft.trk", as this version of a library spells it.
// The path leads from the struct owner to a field of the type wanted, and may pass pointers.
//
// A name may differ in case, because forks export fields. The last name may differ entirely, if
// only one field has the wanted type, and that is a struct, pointer, map, or slice. The type of a
// number or string says too little: a server's own address would pass for that of its leader.
// A name without a match stays as it is, so that the caller's error shows it.
func FieldPath(owner reflect.Type, path string, wanted reflect.Type) string {
	names := strings.Split(path, ".")
	for i, name := range names {
		for owner.Kind() == reflect.Pointer {
			owner = owner.Elem()
		}
		if owner.Kind() != reflect.Struct {
			break
		}
		field, isFound := fieldNamed(owner, name)
		if !isFound && i == len(names)-1 {
			field, isFound = onlyFieldOfType(owner, wanted)
		}
		if !isFound {
			break
		}
		names[i] = field.Name
		owner = field.Type
	}
	return strings.Join(names, ".")
}

func fieldNamed(owner reflect.Type, name string) (reflect.StructField, bool) {
	if field, isFound := owner.FieldByName(name); isFound {
		return field, true
	}
	return owner.FieldByNameFunc(func(other string) bool { return strings.EqualFold(name, other) })
}

func onlyFieldOfType(owner, wanted reflect.Type) (match reflect.StructField, isFound bool) {
	count := 0
	switch wanted.Kind() {
	case reflect.Struct, reflect.Pointer, reflect.Map, reflect.Slice:
		for _, field := range reflect.VisibleFields(owner) {
			if field.Type == wanted {
				match = field
				count++
			}
		}
	}
	return match, count == 1
}
