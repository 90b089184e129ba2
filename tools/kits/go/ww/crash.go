// Reports a panic to Whitewater as a message and a list of frames.

package ww

import (
	"fmt"
	"runtime"
	"strings"
)

// Crash says why a server can't go on. The ID of the finding has the message without its numbers,
// and the first frame that isn't a helper for assertions.
type Crash struct {
	Kind    string // such as "panic"
	Message string
	Frames  []string // functions, the innermost first; a tab and "file:line" may follow each
}

// CrashOf describes the panic with this value. Call it in the deferred function that has recovered
// the value, because the stack still has the frames of the panic there. If the panic is the kit's
// own, the first frame is "whitewater.panic", and the library gets no blame.
func CrashOf(value any) Crash {
	crash := Crash{Kind: "panic", Message: fmt.Sprint(value)}
	stack := make([]uintptr, 100)
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack)])
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		place := fmt.Sprintf("%s\t%s:%d", frame.Function, frame.File, frame.Line)
		crash.Frames = append(crash.Frames, place)
		if frame.Function == "runtime.gopanic" {
			crash.Frames = nil // the frames above it only handle the panic
		}
	}
	if beganInKit(crash.Frames) {
		crash.Frames = append([]string{"whitewater.panic"}, crash.Frames...)
	}
	return crash
}

// beganInKit returns true if a panic began in the kit, or in a part of Go's runtime that it called.
// It returns false for three panics of the codec that reveal a bug of the library: it has cut a
// snapshot short, has passed labrpc a reply that is no pointer, or refuses in UnmarshalBinary what
// its own MarshalBinary has written.
func beganInKit(frames []string) (hasKit bool) {
	for _, frame := range frames {
		frame, _, _ = strings.Cut(frame, "\t")
		if frame == "whitewater/sim.DecodeFromLibrary" || frame == "whitewater/lab.(*End).Call" ||
			strings.Contains(frame, ".forMarshaler.") {
			return false
		}
		switch frame[:strings.IndexAny(frame+".", "./")] {
		case "whitewater":
			hasKit = true
		case "runtime", "reflect", "internal":
		default:
			return hasKit
		}
	}
	return hasKit
}

// reportPanic reports a panic as a Crash. Serve defers it, and ends only by a panic. The panic then
// continues, so that Go prints the stack, and no later run uses this program's broken state.
func (h *Harness) reportPanic() {
	if h.reportsPanics {
		value := recover() // before Go 1.21, a panic may have the value nil
		h.Crashed(CrashOf(value))
		panic(value)
	}
}

// Crashed is like Fail, for a panic that the adapter has recovered. The kit reports all others.
func (h *Harness) Crashed(crash Crash) {
	h.out.begin('F').text(crash.Message).text(crash.Kind).numbers(uint64(len(crash.Frames)))
	for _, frame := range crash.Frames {
		h.out.text(frame)
	}
	h.out.end()
}
