// Tests what happens with a Go that is newer than all that we know.

package builder

import (
	"fmt"
	"strings"
	"testing"
)

// tryNewerGo lets the installed Go pass for go1.99, and gives it some more hooks.
func tryNewerGo(t *testing.T, more ...hook) error {
	b, err := Prepare([]string{"whitewater/ww"}, "")
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	if err := b.toolchain.require(oldestGo, "this test"); err != nil {
		t.Skip(err)
	}
	defer func(known []hook) { hooks = known }(hooks)
	hooks = append(hooks, more...)
	b.toolchain.GOVERSION = "go1.99.0"
	return b.changeRuntime()
}

func TestNewerGoIsAcceptedEvenIfAHookForSpeedDoesNotFit(t *testing.T) {
	defer func(known []hook) { hooksForSpeed = known }(hooksForSpeed)
	hooksForSpeed = append(hooksForSpeed, hook{"sync/pool.go", "func gone(", ""})
	if err := tryNewerGo(t); err != nil {
		t.Error(err)
	}
}

func TestRefusalOfANewerGoSaysWhatFails(t *testing.T) {
	// These hooks spoil a function that only the self-test uses, so little is compiled again.
	const file, place = "crypto/rand/rand.go", "func Read(…{"
	for words, spoilers := range map[string][]hook{
		`rand.go has "func b(" 0 times`:       {{file, "func a(", ""}, {file, "func b(", ""}},
		"undefined: renamed":                  {{file, place, "@ renamed();"}},
		"crypto/rand: the seed has no effect": {{file, place, "@ b = nil;"}},
		"crypto/rand: two processes differ": {{file, "import (", `@ "syscall"`},
			{file, place, `@ size, _ := syscall.Readlink("/proc/self", b); b = b[size:];`}},
	} {
		message := fmt.Sprint(tryNewerGo(t, spoilers...))
		for _, part := range []string{"go1.99.0 can't", words, "GOTOOLCHAIN=go1."} {
			if !strings.Contains(message, part) {
				t.Errorf("%q is missing in: %s", part, message)
			}
		}
	}
}
