// Reports a crash as fields.

package ww

// Crash says why a server can't go on. The ID of the finding has the message without its numbers,
// and the first frame that isn't a helper for assertions.
type Crash struct {
	Kind    string // such as "panic"
	Message string
	Frames  []string // the names of functions, the innermost first
}

// Crashed is like Fail, for a panic that the adapter has recovered.
func (h *Harness) Crashed(crash Crash) {
	h.out.begin('F').text(crash.Message).text(crash.Kind).numbers(uint64(len(crash.Frames)))
	for _, frame := range crash.Frames {
		h.out.text(frame)
	}
	h.out.end()
}
