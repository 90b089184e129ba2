// The descriptors of sockets, which also do the work of Go's poller: waiting, and deadlines.

//go:build go1.27

package tcp

import (
	"slices"
	"sync"
	"syscall"
	"time"
)

// The descriptors of simulated sockets lie far above the kernel's, and below the simulated disk's.
const lowestDescriptor, descriptorCount = 0x37570000, 1 << 24

func isDescriptor(word uintptr) bool { return word-lowestDescriptor < descriptorCount }

// The modes with which internal/poll waits. A deadline for both has the mode 'r'+'w'.
const reading, writing = 'r', 'w'

type descriptor struct {
	*socket
	reader, writer waiter
	isEvicted      bool
}

// A waiter holds the goroutines that wait to read from a descriptor, or those that wait to write.
type waiter struct {
	sync.Cond
	deadline instant
	timer    *time.Timer // runs only during a wait, because most deadlines pass unused
	wasWoken bool        // the socket has woken this waiter since the last Check or Wait
}

// noLock is a Locker for sync.Cond that does nothing, because only one goroutine runs at a time.
type noLock struct{}

func (noLock) Lock()   {}
func (noLock) Unlock() {}

func (k *socket) newDescriptor() int {
	d, s := &descriptor{socket: k}, k.stack
	d.reader.L, d.writer.L = noLock{}, noLock{}
	d.reader.deadline, d.writer.deadline = never, never
	s.lastDescriptor++
	s.descriptors[s.lastDescriptor], k.descriptors = d, append(k.descriptors, d)
	return s.lastDescriptor
}

func (d *descriptor) close(number int) {
	d.Evict()
	delete(d.stack.descriptors, number)
	isClosed := func(other *descriptor) bool { return other == d }
	if d.descriptors = slices.DeleteFunc(d.descriptors, isClosed); len(d.descriptors) == 0 {
		d.release()
	}
}

// wake wakes the socket's readers if it is readable, and its writers if it is writable.
func (k *socket) wake() {
	for _, d := range k.descriptors {
		if k.stream == nil || k.stream.isReadable() {
			d.reader.wasWoken = true
			d.reader.Broadcast()
		}
		if k.stream != nil && k.stream.isWritable() {
			d.writer.wasWoken = true
			d.writer.Broadcast()
		}
	}
}

func (d *descriptor) waiterFor(mode int) *waiter {
	if mode == reading {
		return &d.reader
	}
	return &d.writer
}

// Check begins an operation. It returns EBADF after Evict, and ETIMEDOUT after the deadline.
func (d *descriptor) Check(mode int) errno {
	w := d.waiterFor(mode)
	if w.wasWoken = false; d.isEvicted {
		return syscall.EBADF
	} else if w.deadline != never && w.deadline <= clock() {
		return syscall.ETIMEDOUT
	}
	return 0
}

// Wait blocks until the socket has been woken since the last Check, or until Check fails. Like Go's
// poller, it is edge-triggered. Otherwise, a caller that peeks until a header is complete would
// spin while half of the header is there.
func (d *descriptor) Wait(mode int) errno {
	for w := d.waiterFor(mode); ; w.sleep() {
		wasWoken := w.wasWoken
		if err := d.Check(mode); err != 0 || wasWoken {
			return err
		}
	}
}

func (w *waiter) sleep() {
	if w.deadline != never {
		if left := w.deadline - clock(); w.timer == nil {
			w.timer = time.AfterFunc(left, w.Broadcast)
		} else {
			w.timer.Reset(left)
		}
		defer w.timer.Stop()
	}
	w.Wait()
}

// SetDeadline makes reads, writes, or both time out after these nanoseconds. 0 means never.
func (d *descriptor) SetDeadline(mode int, nanoseconds int64) {
	deadline := never
	if nanoseconds != 0 {
		now := clock()
		deadline = now + min(time.Duration(nanoseconds), never-now)
	}
	for _, direction := range [...]int{reading, writing} {
		if w := d.waiterFor(direction); mode == direction || mode == reading+writing {
			w.deadline = deadline
			w.Broadcast()
		}
	}
}

// Evict ends all waits before a close. The finalizer of a leaked socket calls it, too, at a moment
// that differs between runs. That changes no run, because nobody waits for that socket, and the
// finalizer's close never reaches the Stack.
func (d *descriptor) Evict() {
	d.isEvicted = true
	d.reader.Broadcast()
	d.writer.Broadcast()
}
