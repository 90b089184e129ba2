// Decides which system calls go to the observer of files.

package runtime

import "unsafe"

var wwHasUsedFiles bool

// UseFiles says that no call of this world may go unobserved. A goroutine that is about to make
// such a call passes its description to refuse, which must not return.
func (w *World) UseFiles(refuse func(call string)) { w.refuse, wwHasUsedFiles = refuse, true }

// IsObserved returns true for a goroutine of a server, unless it is running the observer.
//
//go:nosplit
func IsObserved() bool {
	gp := getg()
	w := wwOf(gp)
	return w != nil && gp != w.driver.ptr() && !gp.ww.isUnobserved
}

// IsObservedWithFiles is like IsObserved, but only after UseFiles.
//
//go:nosplit
func IsObservedWithFiles() bool { return IsObserved() && wwOf(getg()).refuse != nil }

// PauseObserver lets the calls of this goroutine go straight to the kernel.
func PauseObserver() { getg().ww.isUnobserved = true }

// ResumeObserver undoes PauseObserver.
func ResumeObserver() { getg().ww.isUnobserved = false }

// RefuseWithFiles doesn't return if the caller is a server with files.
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

// wwAwaitsFile takes the lock of an os.File like a mutex, so that a wait ends the turn. With
// O_SYNC, the holder of that lock waits for the simulated disk.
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
