// Tests whose panic it is. The kit's tests can't be a library, so this gives it only the frames.

package ww

import (
	"strings"
	"testing"
)

func TestAPanicIsTheKitsOnlyIfItBeginsThere(t *testing.T) {
	for stack, expected := range map[string]bool{
		"whitewater/sim.Field[...] main.start":                                    true,
		"runtime.panicmem runtime.sigpanic whitewater/sim.(*Node).Save raft.save": true,
		"reflect.Value.Int whitewater/lab.(*server).apply runtime.goexit":         true,
		"raft.must reflect.Value.Call whitewater/lab.(*server).Handle":            false,
		"log.Panicf whitewater/sim.(*Node).Persist":                               false,
		"whitewatery.org/raft.step whitewater/sim.(*Node).handle":                 false,
		"runtime.goPanicIndex runtime.goexit":                                     false,
	} {
		if beganInKit(strings.Fields(stack)) != expected {
			t.Errorf("expected %v for %s", expected, stack)
		}
	}
}
