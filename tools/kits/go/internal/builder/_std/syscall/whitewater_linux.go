// Passes the system calls of a server to package sim. x/sys/unix jumps to this package, so its
// calls come here, too.

package syscall

import (
	"runtime"
	"unsafe"
)

// wwArguments are the arguments of a system call. One that points into the stack is also kept as a
// pointer, which Go adjusts when it moves the stack.
type wwArguments = [6]struct {
	Word    uintptr
	OnStack unsafe.Pointer
}

// Observer answers a server's system calls in place of the kernel. Package sim sets it before any
// server starts.
var Observer func(number uintptr, arguments wwArguments) (uintptr, Errno)

// wwKernel replaces Observer if package whole defines it. The linker sets it, so it also works
// while packages are initialized, before Observer is set.
//
//go:linkname wwKernel
var wwKernel func(number uintptr, arguments wwArguments) (uintptr, Errno)

func wwProcessID() int { return runtime.ProcessID() }

// wwGettimeofday replaces the call of the vDSO on x86-64, which x/sys/unix uses, too.
func wwGettimeofday(now *Timeval) Errno {
	_, _, err := RawSyscall(SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(now)), 0, 0)
	return err
}

// wwRealProcess returns the first argument of a system call for the kernel, so that a server can
// still signal itself. Package whole simulates signals instead.
//
//go:nosplit
func wwRealProcess(number, first uintptr) uintptr {
	const pidfdOpen = 434
	if (number == SYS_KILL || number == pidfdOpen) && !runtime.IsWhole() &&
		(int(first) == runtime.ProcessID() || first == runtime.LowestProcessID) {
		first, _ = rawSyscallNoError(SYS_GETPID, 0, 0, 0)
	}
	return first
}

//go:nosplit
func wwDiverts(number uintptr) bool {
	return runtime.IsObserved() || number == SYS_MUNMAP && !runtime.MayUnmap()
}

// wwDivertsRaw returns true if a RawSyscall goes to the observer. The child of a fork makes raw
// calls in its parent's memory, and must not run the observer. With simulated files, the only child
// is the one with which package os tries out pidfd, and that only calls exit_group. No child reads
// a clock.
//
//go:nosplit
func wwDivertsRaw(number uintptr) bool {
	return runtime.IsObservedWithFiles() && number != SYS_EXIT_GROUP ||
		(number == SYS_GETTIMEOFDAY || number == SYS_CLOCK_GETTIME) && runtime.IsObserved()
}

// wwDivert passes a system call to the observer instead of the kernel. `old` is where the stack was
// when the caller turned its pointers into numbers.
func wwDivert(old runtime.StackPlace, number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr,
	errno Errno) {
	if !runtime.IsObserved() {
		// Refuse a finalizer's munmap: another server may own the address.
		return ^uintptr(0), 0, EINVAL
	}
	var arguments wwArguments
	for i, word := range [...]uintptr{a1, a2, a3, a4, a5, a6} {
		arguments[i].Word, arguments[i].OnStack = word, old.Follow(word)
	}
	runtime.PauseObserver()
	if wwKernel != nil {
		r1, errno = wwKernel(number, arguments)
	} else {
		r1, errno = Observer(number, arguments)
	}
	runtime.ResumeObserver()
	if errno != 0 {
		r1 = ^uintptr(0)
	}
	return r1, 0, errno
}
