// Tests the access to private fields.

package sim

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"
)

type privateRole int

type privateRaft struct {
	embedded
	role    privateRole
	commit  atomic.Uint64
	root    *tree
	storage any
	timeout fmt.Stringer
}

func TestFieldPointsIntoTheObject(t *testing.T) {
	r := &privateRaft{root: &tree{}, storage: &embedded{}}
	*Field[uint64](r, "Term"), *Field[int](r, "role"), *Field[uint64](r, "commit.v") = 1, 2, 3
	*Field[int8](r, "root.Value"), *Field[uint64](r, "storage.Term") = 4, 5
	*Field[fmt.Stringer](r, "timeout") = time.Second
	got := fmt.Sprint(r.Term, r.role, r.commit.Load(), r.root.Value, r.storage, r.timeout)
	if got != "1 2 3 4 &{5} 1s" {
		t.Errorf("got %s", got)
	}
}

func TestFieldRefusesAWrongPathOrType(t *testing.T) {
	r := &privateRaft{}
	for _, path := range []string{"term", "role.x", "root.Value", "storage.Term", ""} {
		expectPanic(t, "*sim.privateRaft has no field "+path, func() { Field[int](r, path) })
	}
	expectPanic(t, "has no field", func() { Field[uint64](embedded{}, "Term") }) // a copy
	expectPanic(t, "is a uint64, not a uint32", func() { Field[uint32](r, "Term") })
	expectPanic(t, "is a *sim.tree, not a *int", func() { Field[*int](r, "root") })
	expectPanic(t, "is a fmt.Stringer, not a interface", func() { Field[any](r, "timeout") })
}
