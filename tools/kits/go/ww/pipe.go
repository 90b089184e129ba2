// The two ends of the pipe.

package ww

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"syscall"
	"unsafe"
)

type pipe struct {
	input  *bufio.Reader
	output file
}

// openPipe takes standard input and output. What the library prints goes to standard error.
func openPipe() *pipe {
	if info, err := os.Stdin.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		fmt.Fprintf(os.Stderr, "This is an adapter. Try: whitewater run @all --raft-command %s\n",
			os.Args[0])
		os.Exit(2)
	}
	output, err := syscall.Dup(syscall.Stdout)
	if err == nil {
		err = syscall.Dup3(syscall.Stderr, syscall.Stdout, 0)
	}
	if err != nil {
		panic(err)
	}
	return &pipe{bufio.NewReaderSize(file(syscall.Stdin), 1<<16), file(output)}
}

// read returns the next frame. The program ends when Whitewater closes the pipe.
func (p *pipe) read() (letter byte, fields reader) {
	size, err := p.input.Peek(4)
	if err != nil {
		os.Exit(0)
	}
	frame := make([]byte, sizeOfFrame(size))
	if _, err := io.ReadFull(p.input, frame); err != nil {
		os.Exit(0)
	}
	return frame[4], frame[5:]
}

func (p *pipe) write(data []byte) {
	for len(data) > 0 {
		data = data[p.output.transfer(syscall.SYS_WRITE, data):]
	}
}

// file is a descriptor that is read and written with raw system calls. With ordinary ones, Go's
// scheduler would hand the processor to another thread each time, which takes longer than most
// steps.
type file uintptr

func (f file) Read(data []byte) (int, error) {
	if count := f.transfer(syscall.SYS_READ, data); count > 0 {
		return count, nil
	}
	return 0, io.EOF
}

func (f file) transfer(call uintptr, data []byte) int {
	for {
		count, _, err := syscall.RawSyscall(call, uintptr(f), uintptr(unsafe.Pointer(&data[0])),
			uintptr(len(data)))
		if err == 0 {
			return int(count)
		} else if err != syscall.EINTR {
			panic(fmt.Errorf("the pipe to Whitewater is broken: %w", err))
		}
	}
}
