// Tests which renamed fields are found.

package ww

import (
	"reflect"
	"testing"
)

func TestARenamedFieldIsFoundOnlyIfThereIsNoDoubt(t *testing.T) {
	type tracker struct{}
	type core struct {
		Peers            tracker
		Lead             uint64
		Voters, Learners []int
	}
	owner := reflect.TypeOf(&struct{ Core *core }{})
	for _, example := range []struct {
		path, expected string
		value          any
	}{
		{"core.lead", "Core.Lead", uint64(0)},
		{"Core.tracker", "Core.Peers", tracker{}},
		{"Core.term", "Core.term", uint64(0)},
		{"Core.members", "Core.members", []int{}},
		{"Core.Lead.id", "Core.Lead.id", tracker{}},
	} {
		path := FieldPath(owner, example.path, reflect.TypeOf(example.value))
		if path != example.expected {
			t.Errorf("%s became %s, not %s", example.path, path, example.expected)
		}
	}
}
