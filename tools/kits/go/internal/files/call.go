// A system call and its arguments.

package files

import (
	"runtime"
	"syscall"
	"unsafe"
)

// Argument is a number or an address. Handling the call may move the goroutine's stack, so an
// address in the stack is also kept as a pointer, which Go adjusts. An Argument must therefore
// never escape to the heap.
type Argument = struct {
	Word    uintptr
	OnStack unsafe.Pointer
}

// Call is a system call that is still to be made.
type Call struct {
	Number    uintptr
	Arguments [6]Argument
}

type errno = syscall.Errno

// Constants of Linux that package syscall lacks
const (
	workingFolder = -100     // AT_FDCWD
	noFollow      = 0x100    // AT_SYMLINK_NOFOLLOW
	removesFolder = 0x200    // AT_REMOVEDIR
	unnamedFile   = 0x400000 // the bit that only O_TMPFILE has
)

// Pass lets the kernel answer the call.
func (c *Call) Pass() (uintptr, syscall.Errno) {
	a := c.Arguments
	for i := range a {
		if a[i].OnStack != nil {
			a[i].Word = 0
		}
	}
	// The addresses are computed in place, because calling a helper could move the stack after an
	// address has become a number.
	result, _, err := syscall.Syscall6(c.Number,
		a[0].Word+uintptr(a[0].OnStack), a[1].Word+uintptr(a[1].OnStack),
		a[2].Word+uintptr(a[2].OnStack), a[3].Word+uintptr(a[3].OnStack),
		a[4].Word+uintptr(a[4].OnStack), a[5].Word+uintptr(a[5].OnStack))
	runtime.KeepAlive(c) // keeps a path from setText alive during the call
	return result, err
}

func (c *Call) word(i int) uintptr { return c.Arguments[i].Word }

// Integer returns an argument that has the type int in C.
func (c *Call) Integer(i int) int { return int(int32(c.word(i))) }

func (c *Call) offset(i int) int64 { return int64(c.word(i)) }

// Pointer returns argument i as a pointer. That is sound because the caller of a system call keeps
// its arguments alive.
func (c *Call) Pointer(i int) unsafe.Pointer {
	if onStack := c.Arguments[i].OnStack; onStack != nil {
		return onStack
	}
	return *(*unsafe.Pointer)(unsafe.Pointer(&c.Arguments[i].Word))
}

// Buffer returns the bytes at argument i, whose count is the next argument.
func (c *Call) Buffer(i int) []byte { return unsafe.Slice((*byte)(c.Pointer(i)), c.word(i+1)) }

// vectors is like Buffer, for readv and writev.
func (c *Call) vectors(i int) []syscall.Iovec {
	return unsafe.Slice((*syscall.Iovec)(c.Pointer(i)), c.word(i+1))
}

// text returns a copy of a string of C, or "" for NULL.
func (c *Call) text(i int) string {
	start, size := c.Pointer(i), 0
	for start != nil && *(*byte)(unsafe.Add(start, size)) != 0 {
		size++
	}
	return string(unsafe.Slice((*byte)(start), size))
}

func (c *Call) setText(i int, text string) {
	c.Arguments[i] = Argument{OnStack: unsafe.Pointer(&append([]byte(text), 0)[0])}
}

func number(value int) Argument { return Argument{Word: uintptr(value)} }
