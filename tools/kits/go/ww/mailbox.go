// A faster way for the frames, if Whitewater has loaded this program into its own memory.

package ww

import (
	"os"
	"runtime"
	"strconv"
	"unsafe"
)

// mailbox has the layout of Whitewater's Mailbox. Before a side ends its turn, it names the bytes
// that it has for the other one.
type mailbox struct {
	endOfTurn uintptr // the address of Whitewater's code
	data      uintptr
	size      int
}

// offered is nil if the program was started in the usual way.
var sharedMailbox = findMailbox()

func findMailbox() *mailbox {
	const variable = "WHITEWATER_MAILBOX_1"
	address, _ := strconv.ParseUint(os.Getenv(variable), 10, 64)
	os.Unsetenv(variable) // the address means nothing to a program that this one starts
	return pointerTo[mailbox](uintptr(address))
}

// pointerTo is for memory that doesn't belong to Go.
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

// sharedMemory is a transport.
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

// Only the last frame that Whitewater has written needs an answer, so nothing is unread.
func (s *sharedMemory) write(frames []byte) {
	if len(frames) > 0 {
		s.unread = s.mailbox.exchange(frames)
	}
}
