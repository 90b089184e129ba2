// Decides which system calls go to the observer, syscall.Observer, which simulates files and
// sockets in place of the kernel.

package runtime

import "unsafe"

var wwHasUsedFiles bool

// UseFiles requires that all system calls of this server go through the simulation
// (syscall.Observer). A goroutine that is about to bypass it passes a description of its call to
// refuse, which must not return.
func (w *World) UseFiles(refuse func(call string)) { w.refuse, wwHasUsedFiles = refuse, true }

// IsObserved returns true if the caller's system calls go to the simulation (syscall.Observer).
// That holds for a server's goroutines, except while they run the Observer itself.
//
//go:nosplit
func IsObserved() bool {
	gp := getg()
	w := wwOf(gp)
	return w != nil && gp != w.driver.ptr() && !gp.ww.isUnobserved
}

// IsObservedWithFiles returns true if the caller's system calls go to the simulation, and its
// server has a simulated disk.
//
//go:nosplit
func IsObservedWithFiles() bool { return IsObserved() && wwOf(getg()).refuse != nil }

// PauseObserver lets the calls of this goroutine go straight to the kernel.
func PauseObserver() { getg().ww.isUnobserved = true }

// ResumeObserver sends this goroutine's system calls to the simulation again, after PauseObserver.
func ResumeObserver() { getg().ww.isUnobserved = false }

// RefuseWithFiles rejects a call that would bypass syscall.Observer, if the caller's server uses
// simulated files. Then it doesn't return. Otherwise, it does nothing.
//
//go:nosplit
func RefuseWithFiles(call string) {
	if IsObservedWithFiles() {
		wwOf(getg()).refuse(call)
	}
}

// wwEntersKernel notices assembly that goes around package syscall. Calls of C come this way, too,
// and most of them touch no file, so a program with cgo goes without this check.
//
//go:nosplit
func wwEntersKernel() {
	if !iscgo {
		RefuseWithFiles("a system call in assembly (for unix.Sync, use unix.Syncfs)")
	}
}

// MayUnmap returns false for a finalizer, once a server has had files. n1 maps a file and crashes,
// which ends the mapping. If n2 gets the same address, n1's finalizer must not unmap it.
//
//go:nosplit
func MayUnmap() bool { return !wwHasUsedFiles || wwOf(getg()) != nil }

// wwAwaitsFile waits for the lock of a simulated os.File as for a mutex, so that the server's other
// goroutines can run, and returns true if it has done so. With O_SYNC, the lock's holder may be
// waiting for the simulated disk.
func wwAwaitsFile(semaphore *uint32) bool {
	if !IsObservedWithFiles() {
		return false
	}
	semacquire1(semaphore, false, semaBlockProfile, 0, waitReasonSyncMutexLock)
	return true
}

// StackPlace is where the stack of a goroutine was at some moment. Any call may move it.
type StackPlace stack

// PlaceOfStack returns where the caller's stack is now.
//
//go:nosplit
func PlaceOfStack() StackPlace { return StackPlace(getg().stack) }

// Follow returns where an address in the stack has moved to, or nil for any other number.
//
//go:nosplit
func (old StackPlace) Follow(address uintptr) unsafe.Pointer {
	if address < old.lo || address >= old.hi {
		return nil
	}
	moved := getg().stack.hi - (old.hi - address)
	return *(*unsafe.Pointer)(unsafe.Pointer(&moved))
}
