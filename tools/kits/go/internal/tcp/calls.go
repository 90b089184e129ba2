// Passes each system call to its socket.

package tcp

import (
	"net/netip"
	"syscall"
	"unsafe"
)

// answer takes the place of the kernel for `socket`, and for the calls on one of our descriptors.
func (s *Stack) answer(c *call) (int, errno) {
	if c.Number == syscall.SYS_SOCKET {
		return s.open(c.Integer(0), c.Integer(1))
	}
	d := s.descriptors[c.Integer(0)]
	if d == nil {
		return 0, syscall.EBADF
	}
	for {
		result, err := d.try(c)
		if d.stream == nil || d.stream.isLocal() {
			s.deliverLocally()
		}
		if !d.isBlocking || err != syscall.EAGAIN && err != syscall.EINPROGRESS {
			return result, err
		}
		// Only a blocking socket gets here. Package net has none, but a server may make its own.
		if failure := d.Wait(c.mode()); failure != 0 {
			return 0, failure
		} else if err == syscall.EINPROGRESS {
			return 0, d.stream.takeFailure()
		}
	}
}

func (c *call) mode() int {
	switch c.Number {
	case syscall.SYS_CONNECT, syscall.SYS_WRITE, syscall.SYS_WRITEV, syscall.SYS_SENDTO:
		return writing
	}
	return reading
}

func (s *Stack) open(family, kind int) (int, errno) {
	const flags = syscall.SOCK_NONBLOCK | syscall.SOCK_CLOEXEC
	if family != syscall.AF_INET || kind&^flags != syscall.SOCK_STREAM {
		return 0, syscall.EAFNOSUPPORT
	}
	k := &socket{stack: s, local: netip.AddrPortFrom(netip.IPv4Unspecified(), 0),
		isBlocking: kind&syscall.SOCK_NONBLOCK == 0}
	k.options.settings = map[option]setting{}
	return k.newDescriptor(), 0
}

// try performs a system call without blocking. It returns EAGAIN or EINPROGRESS if it must wait.
func (d *descriptor) try(c *call) (int, errno) {
	switch c.Number {
	case syscall.SYS_BIND:
		return 0, c.useAddress(d.bind)
	case syscall.SYS_CONNECT:
		return 0, c.useAddress(d.connect)
	case syscall.SYS_LISTEN:
		return 0, d.listen()
	case syscall.SYS_ACCEPT4:
		t, err := d.accept()
		if err != 0 {
			return 0, err
		}
		c.fillAddress(t.remote)
		t.isBlocking = c.Integer(3)&syscall.SOCK_NONBLOCK == 0
		return t.newDescriptor(), 0
	case syscall.SYS_GETSOCKNAME:
		c.fillAddress(d.local)
	case syscall.SYS_SETSOCKOPT:
		var value setting
		copy(value.bytes(), c.Buffer(3))
		return 0, d.options.set(c.option(), value)
	case syscall.SYS_GETSOCKOPT:
		value := d.options.setting(c.option())
		if c.option() == lastError && d.stream != nil {
			value[0] = int32(d.stream.takeFailure())
		}
		c.fill(3, value.bytes())
	case syscall.SYS_FCNTL:
		return d.control(c.Integer(1), c.Integer(2))
	case syscall.SYS_DUP:
		return d.newDescriptor(), 0
	case syscall.SYS_CLOSE:
		d.close(c.Integer(0))
	default:
		if d.stream == nil {
			return 0, syscall.ENOTCONN
		}
		return d.stream.try(c)
	}
	return 0, 0
}

// control answers fcntl. Of the flags, only O_NONBLOCK has an effect.
func (d *descriptor) control(command, value int) (int, errno) {
	switch command {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return d.newDescriptor(), 0
	case syscall.F_GETFL:
		if d.isBlocking {
			return syscall.O_RDWR, 0
		}
		return syscall.O_RDWR | syscall.O_NONBLOCK, 0
	case syscall.F_SETFL:
		d.isBlocking = value&syscall.O_NONBLOCK == 0
	case syscall.F_GETFD, syscall.F_SETFD:
	default:
		return 0, syscall.EINVAL
	}
	return 0, 0
}

// try performs a system call that needs a connection, without blocking.
func (t *stream) try(c *call) (int, errno) {
	switch c.Number {
	case syscall.SYS_READ:
		return t.read(c.Buffer(1))
	case syscall.SYS_RECVFROM:
		c.fill(4, nil) // a stream reports no address of the sender
		if c.Integer(3)&syscall.MSG_PEEK != 0 {
			return t.peek(c.Buffer(1))
		}
		return t.read(c.Buffer(1))
	case syscall.SYS_WRITE, syscall.SYS_SENDTO:
		return t.write(c.Buffer(1))
	case syscall.SYS_WRITEV:
		return t.writeVectors(unsafe.Slice((*syscall.Iovec)(c.Pointer(1)), c.Integer(2)))
	case syscall.SYS_SHUTDOWN:
		return 0, t.shutDown(c.Integer(1))
	case syscall.SYS_GETPEERNAME:
		if t.phase != established {
			return 0, syscall.ENOTCONN
		}
		c.fillAddress(t.remote)
		return 0, 0
	}
	return 0, syscall.ENOSYS // the callers of sendfile fall back on write
}

func (t *stream) writeVectors(vectors []syscall.Iovec) (total int, _ errno) {
	for _, vector := range vectors {
		count, err := t.write(unsafe.Slice(vector.Base, vector.Len))
		if err != 0 && total == 0 {
			return 0, err
		}
		total += count // after a short write, the buffer is full, so the others write nothing
	}
	return total, 0
}
