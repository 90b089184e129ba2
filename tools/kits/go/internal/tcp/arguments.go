// The arguments of the system calls for sockets.

package tcp

import (
	"encoding/binary"
	"net/netip"
	"syscall"
	"unsafe"

	"whitewater/internal/files"
)

type errno = syscall.Errno

// A call is a system call on a socket. It may point into its caller's stack, so neither it nor its
// buffers may escape to the heap.
type call struct{ files.Call }

// fill stores a result at argument i, unless that is NULL. The next argument points to its size.
func (c *call) fill(i int, result []byte) {
	if c.Pointer(i) != nil {
		size := (*uint32)(c.Pointer(i + 1))
		*size = uint32(copy(unsafe.Slice((*byte)(c.Pointer(i)), *size), result))
	}
}

// useAddress passes on the sockaddr_in of bind or connect.
func (c *call) useAddress(use func(netip.AddrPort) errno) errno {
	raw := c.Buffer(1)
	if len(raw) < syscall.SizeofSockaddrInet4 || raw[0] != syscall.AF_INET {
		return syscall.EAFNOSUPPORT
	}
	host := netip.AddrFrom4(*(*[4]byte)(raw[4:]))
	return use(netip.AddrPortFrom(host, binary.BigEndian.Uint16(raw[2:])))
}

func (c *call) fillAddress(address netip.AddrPort) {
	raw := [syscall.SizeofSockaddrInet4]byte{syscall.AF_INET}
	binary.BigEndian.PutUint16(raw[2:], address.Port())
	copy(raw[4:], address.Addr().AsSlice())
	c.fill(1, raw[:])
}

func (c *call) option() option { return option{c.Integer(1), c.Integer(2)} }

// bytes returns the memory of the setting. That is sound because two int32 have eight bytes.
func (value *setting) bytes() []byte { return (*[8]byte)(unsafe.Pointer(value))[:] }
