// The descriptors of sockets, which also do the work of Go's poller: waiting, and deadlines.

package tcp

import (
	"sync"
	"syscall"
	"time"
)

// Our numbers lie far above those of the kernel, and below those of the simulated disk.
const lowestDescriptor, descriptorCount = 0x37570000, 1 << 24

func isDescriptor(word uintptr) bool { return word-lowestDescriptor < descriptorCount }

// The modes of internal/poll. A deadline can also have their sum.
const reading, writing = 'r', 'w'

type descriptor struct {
	*socket
	reader, writer waiter
	isEvicted      bool
}

type waiter struct {
	sync.Cond
	deadline instant
	timer    *time.Timer // runs only during a wait, because most deadlines pass unused
	wasWoken bool        // since the last Check or Wait
}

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
	if d.descriptors = without(d.descriptors, d); len(d.descriptors) == 0 {
		d.release()
	}
}

// wake lets those goroutines try again that can now go on.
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

// Wait blocks until another try is worthwhile, or until Check fails. Like Go's poller, it waits for
// a change. A caller that peeks until a header is complete would never block otherwise.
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

// SetDeadline takes the time that is left, or 0 for no deadline.
func (d *descriptor) SetDeadline(mode int, nanoseconds int64) {
	deadline := never
	if nanoseconds != 0 {
		now := clock()
		deadline = now + least(time.Duration(nanoseconds), never-now)
	}
	for _, each := range [...]int{reading, writing} {
		if w := d.waiterFor(each); mode == each || mode == reading+writing {
			w.deadline = deadline
			w.Broadcast()
		}
	}
}

// Evict ends all waits before a close. The finalizer of a forgotten socket calls it, too, at a
// moment that doesn't repeat. But then nobody waits, and a close from outside of the world doesn't
// reach the stack, so that socket just stays open.
func (d *descriptor) Evict() {
	d.isEvicted = true
	d.reader.Broadcast()
	d.writer.Broadcast()
}
