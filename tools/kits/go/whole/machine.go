// The name, the output, and the signals of a server's machine.

package whole

import (
	"bytes"
	"fmt"
	"io"
	"syscall"
)

// machine implements files.Machine for the current host.
type machine struct{}

func (machine) Name() string {
	if current == nil {
		return "localhost"
	}
	return fmt.Sprint("n", current.node.ID)
}

// Print writes the server's output to the trace, or before the start, to standard error. It never
// uses the real standard output, which is the pipe to Whitewater.
func (machine) Print(text []byte) {
	if current == nil {
		_, _ = syscall.Write(syscall.Stderr, text)
	} else {
		current.output.print(current.node, text)
	}
}

func (machine) Signal(signal syscall.Signal) {
	if !deliver(signal) && current != nil {
		current.node.Halt(fmt.Errorf("the server sends itself the signal %q", signal))
	}
}

// output buffers the server's printed text until its line is complete.
type output []byte

func (o *output) print(log io.Writer, text []byte) {
	if end := bytes.LastIndexByte(text, '\n'); end >= 0 {
		_, _ = log.Write(append(*o, text[:end]...))
		*o, text = (*o)[:0], text[end+1:]
	}
	*o = append(*o, text...)
}
