// Tests the access to private fields by their type.

package sim

import (
	"fmt"
	"testing"
)

type progress struct{ next, match uint64 }

type leadership struct {
	since int
	*progress
}

type replica struct {
	id     int
	leader *leadership
}

func TestFindFieldFollowsPointersAsTheyChange(t *testing.T) {
	matchOf, err := FindField[replica, uint64]("leader.match")
	if err != nil {
		t.Fatal(err)
	}
	r := &replica{}
	for _, r.leader = range []*leadership{nil, {}} {
		if matchOf(r) != nil {
			t.Errorf("there is a field behind a nil pointer in %v", r.leader)
		}
	}
	r.leader.progress = &progress{}
	if got := matchOf(r); got != &r.leader.match {
		t.Errorf("got %p, not %p", got, &r.leader.match)
	}
}

func TestFindFieldNamesAWrongPathOrType(t *testing.T) {
	for path, wanted := range map[string]string{
		"term":         "sim.replica has no field term",
		"id.x":         "sim.replica has no field id.x",
		"leader.since": "leader.since of sim.replica is a int, not a uint64",
	} {
		if _, err := FindField[replica, uint64](path); fmt.Sprint(err) != wanted {
			t.Errorf("got %v, not %s", err, wanted)
		}
	}
}
