// The name, the output, and the signals of a server's machine.

package whole

import (
	"bytes"
	"fmt"
	"io"
	"syscall"
)

// machine is the current host as package files sees it.
type machine struct{}

func (machine) Name() string {
	if current == nil {
		return "localhost"
	}
	return fmt.Sprint("n", current.node.ID)
}

// Print keeps away from the real standard output, which is the pipe to Whitewater.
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

// output holds the beginning of a line.
type output []byte

func (o *output) print(log io.Writer, text []byte) {
	for len(text) > 0 {
		line, rest, isComplete := bytes.Cut(text, []byte{'\n'})
		if *o, text = append(*o, line...), rest; isComplete && len(*o) > 0 {
			_, _ = log.Write(*o)
			*o = (*o)[:0]
		}
	}
}
