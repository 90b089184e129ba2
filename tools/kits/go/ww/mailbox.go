// Exchanges frames through shared memory, if Whitewater has loaded this program into its own
// process. That is faster than the pipe.

package ww

import (
	"os"
	"runtime"
	"strconv"
	"unsafe"
)

// mailbox has the layout of Whitewater's struct Mailbox. The adapter and Whitewater take turns on
// one thread. Each side sets data and size to its output before it lets the other side run.
type mailbox struct {
	endOfTurn uintptr // the address of the code that switches to Whitewater
	data      uintptr
	size      int
}

// sharedMailbox is the mailbox that Whitewater has provided, or nil if the program uses the pipe.
var sharedMailbox = findMailbox()

func findMailbox() *mailbox {
	const variable = "WHITEWATER_MAILBOX_1"
	address, _ := strconv.ParseUint(os.Getenv(variable), 10, 64)
	os.Unsetenv(variable) // the address means nothing to a program that this one starts
	return pointerTo[mailbox](uintptr(address))
}

// pointerTo converts an address into a pointer. The memory must not belong to Go's heap or stacks.
func pointerTo[T any](address uintptr) *T { return *(**T)(unsafe.Pointer(&address)) }

// exchange lets Whitewater run on this thread, and returns a copy of the whole frames that it has
// written. For Go's scheduler, the goroutine just keeps running.
func (m *mailbox) exchange(frames []byte) []byte {
	if m.size = len(frames); m.size > 0 {
		m.data = uintptr(unsafe.Pointer(&frames[0]))
	}
	(*(*func())(unsafe.Pointer(&m)))() // a func is a pointer to the address of its code
	runtime.KeepAlive(frames)
	written := unsafe.Slice(pointerTo[byte](m.data), m.size)
	kept := make([]byte, len(written))
	copy(kept, written)
	return kept
}

// sharedMemory is the transport that uses a mailbox.
type sharedMemory struct {
	mailbox *mailbox
	unread  []byte
}

func (s *sharedMemory) read() (letter byte, fields reader) {
	for len(s.unread) == 0 {
		s.unread = s.mailbox.exchange(nil)
	}
	frame := s.unread[:sizeOfFrame(s.unread)]
	s.unread = s.unread[len(frame):]
	return frame[4], frame[5:]
}

// write passes frames to Whitewater, and keeps its next ones. That overwrites no unread frame,
// because only the last frame of each of Whitewater's batches needs an answer.
func (s *sharedMemory) write(frames []byte) {
	if len(frames) > 0 {
		s.unread = s.mailbox.exchange(frames)
	}
}
