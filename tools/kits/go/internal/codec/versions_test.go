// Tests the guard for runs with two versions.

package codec

import (
	"strings"
	"testing"
)

// refusalOf passes a value to `target` as in a run with two versions, and returns the refusal or "".
func refusalOf(value, target any) (sentence string) {
	type refusal string
	usual := MixesVersions
	MixesVersions = func() bool { return true }
	Refuse = func(words string) { panic(refusal(words)) }
	defer func() {
		MixesVersions = usual
		if caught := recover(); caught != nil {
			sentence = string(caught.(refusal))
		}
	}()
	Exact.Decode(Exact.Encode(value), target)
	return ""
}

type oldEntry struct {
	Term, Index int
	Command     any
	Next        *oldEntry
}

func TestTypesWithTheSameFieldsCrossVersions(t *testing.T) {
	type renamed struct {
		Term, Index int
		Command     any
		Next        *renamed
	}
	var got renamed
	if refusal := refusalOf(oldEntry{2, 7, "put", nil}, &got); refusal != "" {
		t.Fatal(refusal)
	}
	if got != (renamed{2, 7, "put", nil}) {
		t.Errorf("got %+v", got)
	}
}

func TestOtherFieldsAreRefusedEvenInsideASlice(t *testing.T) {
	type swapped struct {
		Index, Term int
		Command     any
		Next        *swapped
	}
	refusal := refusalOf([]oldEntry{{Term: 2}}, new([]swapped))
	if !strings.Contains(refusal, "the same fields of []codec.swapped") {
		t.Errorf("got %q", refusal)
	}
}

func TestAnOwnTypeInAnInterfaceIsRefused(t *testing.T) {
	refusal := refusalOf(oldEntry{Command: oldEntry{}}, new(oldEntry))
	if !strings.Contains(refusal, "an interface with a codec.oldEntry") {
		t.Errorf("got %q", refusal)
	}
}
