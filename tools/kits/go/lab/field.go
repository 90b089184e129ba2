// Lists and reads the fields of a solution's Raft, including private and nested ones.

package lab

import (
	"hash/crc32"
	"reflect"
)

// A field is a number, a text, a map, or a slice within a struct.
type field struct {
	name  string // such as "log.entries[0].Term"
	steps []int  // a position in a struct, or 0 in a slice
	typ   reflect.Type
}

// fieldsIn lists the fields of a struct, with those first that are least nested.
func fieldsIn(outer reflect.Type) (fields []field) {
	const deepest = 4
	for queue := []field{{typ: outer}}; len(queue) > 0; queue = queue[1:] {
		next := queue[0]
		for next.typ.Kind() == reflect.Pointer {
			next.typ = next.typ.Elem()
		}
		if next.typ.Kind() != reflect.Struct {
			fields = append(fields, next)
		}
		if len(next.steps) == deepest || next.typ == reflect.TypeOf(Persister{}) {
			continue
		} else if next.typ.Kind() == reflect.Slice {
			queue = append(queue, next.inner("[0]", 0, next.typ.Elem()))
		}
		for i := 0; next.typ.Kind() == reflect.Struct && i < next.typ.NumField(); i++ {
			queue = append(queue, next.inner("."+next.typ.Field(i).Name, i, next.typ.Field(i).Type))
		}
	}
	return fields
}

// fieldNamed returns the zero field if there is none.
func fieldNamed(fields []field, name string) field {
	for _, candidate := range fields {
		if candidate.name == name {
			return candidate
		}
	}
	return field{}
}

func (f field) inner(name string, step int, typ reflect.Type) field {
	if f.name == "" && name[0] == '.' {
		name = name[1:]
	}
	return field{f.name + name, append(append([]int(nil), f.steps...), step), typ}
}

// in returns the field's value, or the zero Value behind a nil pointer or an empty slice.
func (f field) in(value reflect.Value) reflect.Value {
	for _, step := range f.steps {
		if value = reflect.Indirect(value); value.Kind() == reflect.Struct {
			value = value.Field(step)
		} else if value.Kind() == reflect.Slice && value.Len() > 0 {
			value = value.Index(0)
		} else {
			return reflect.Value{}
		}
	}
	return reflect.Indirect(value)
}

// number returns the field's value as a number, or -1 if it has none. A slice gives its length, and
// a text its checksum. A map gives its value for the term, because some solutions keep each vote.
func (f field) number(object reflect.Value, term int) int {
	value := f.in(object)
	if value.Kind() == reflect.Map && value.Type().Key().Kind() == reflect.Int {
		value = value.MapIndex(reflect.ValueOf(term).Convert(value.Type().Key()))
	}
	if value.Kind() == reflect.Interface { // as in atomic.Value
		value = value.Elem()
	}
	switch kind := value.Kind(); {
	case value.CanInt():
		return int(value.Int())
	case value.CanUint():
		return int(value.Uint())
	case kind == reflect.Slice:
		return value.Len()
	case kind == reflect.String:
		return int(crc32.ChecksumIEEE([]byte(value.String())))
	case kind == reflect.Bool && value.Bool():
		return 1
	}
	return -1
}

// partsOfEntry returns the term and the command within the elements of a slice. It returns false if
// this field is no log.
func (f field) partsOfEntry() (term, command field, isLog bool) {
	if f.typ == nil || f.typ.Kind() != reflect.Slice {
		return term, command, false
	}
	for _, part := range fieldsIn(f.typ.Elem()) {
		if part.typ.Kind() == reflect.Interface && command.typ == nil {
			command = part
		} else if hasInName(part.name, "term") && term.typ == nil {
			term = part
		}
	}
	return term, command, term.typ != nil && command.typ != nil
}
