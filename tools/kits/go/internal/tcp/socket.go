// Sockets, and how they bind, listen, and connect.

package tcp

import (
	"net/netip"
	"slices"
	"syscall"
)

// The range from which Linux chooses ports
const lowestPort, highestPort = 32768, 60999

type socket struct {
	stack       *Stack
	descriptors []*descriptor
	local       netip.AddrPort
	options     options
	isBlocking  bool

	stream      *stream // nil before connect, and for a listener
	isListening bool
	backlog     []*stream
}

func (k *socket) bind(address netip.AddrPort) errno {
	switch {
	case k.local.Port() != 0:
		return syscall.EINVAL
	case !k.stack.isOwn(address.Addr()):
		return syscall.EADDRNOTAVAIL
	case address.Port() == 0:
		address = netip.AddrPortFrom(address.Addr(), k.stack.freePort())
	}
	if address.Port() == 0 || k.hasConflictAt(address) {
		return syscall.EADDRINUSE
	}
	k.local, k.stack.bound = address, append(k.stack.bound, k)
	return 0
}

// hasConflictAt returns true if another socket keeps this one from using an address. As on Linux,
// both may have it with SO_REUSEPORT, or with SO_REUSEADDR unless the other one listens.
func (k *socket) hasConflictAt(address netip.AddrPort) bool {
	for _, other := range k.stack.bound {
		if other == k || !overlap(other.local, address) {
			continue
		}
		bothSet := func(o option) bool { return k.options.get(o) != 0 && other.options.get(o) != 0 }
		if !bothSet(reusePort) && (other.isListening || !bothSet(reuseAddress)) {
			return true
		}
	}
	return false
}

func overlap(a, b netip.AddrPort) bool {
	return a == b || a.Port() == b.Port() && (a.Addr().IsUnspecified() || b.Addr().IsUnspecified())
}

// freePort returns the next unused ephemeral port, or 0 if all are in use.
func (s *Stack) freePort() uint16 {
	hasLastPort := func(k *socket) bool { return k.local.Port() == s.lastPort }
	for tried := lowestPort; tried <= highestPort; tried++ {
		s.lastPort++
		if s.lastPort > highestPort {
			s.lastPort = lowestPort
		}
		if !slices.ContainsFunc(s.bound, hasLastPort) {
			return s.lastPort
		}
	}
	return 0
}

func (k *socket) listen() (err errno) {
	switch {
	case k.stream != nil:
		err = syscall.EINVAL
	case k.local.Port() == 0:
		err = k.bind(k.local)
	case k.hasConflictAt(k.local):
		err = syscall.EADDRINUSE
	}
	k.isListening = err == 0
	return err
}

func (s *Stack) listenerAt(address netip.AddrPort) *socket {
	for _, k := range s.bound {
		if k.isListening && overlap(k.local, address) {
			return k
		}
	}
	return nil
}

// offer gives a listener a stream whose handshake is complete. It may have closed meanwhile.
func (k *socket) offer(conn *stream) {
	if !k.isListening {
		conn.abort()
		return
	}
	k.backlog = append(k.backlog, conn)
	k.wake()
}

func (k *socket) accept() (conn *stream, err errno) {
	if !k.isListening {
		return nil, syscall.EINVAL
	} else if len(k.backlog) == 0 {
		return nil, syscall.EAGAIN
	}
	conn, k.backlog = k.backlog[0], k.backlog[1:]
	return conn, 0
}

// connect begins the handshake, and returns EINPROGRESS, as for a socket that doesn't block. It
// first gives the socket a port and a source address if it has none.
func (k *socket) connect(remote netip.AddrPort) errno {
	if remote.Addr().IsUnspecified() {
		remote = netip.AddrPortFrom(loopback, remote.Port())
	}
	peer, source := serverAt(remote.Addr()), addressOf(k.stack.self)
	if remote.Addr().IsLoopback() {
		peer, source = k.stack.self, loopback
	}
	switch {
	case k.stream != nil || k.isListening:
		return syscall.EISCONN
	case peer == 0:
		return syscall.ENETUNREACH
	case peer != k.stack.self && k.local.Addr().IsLoopback():
		return syscall.EINVAL
	case k.local.Port() == 0 && k.bind(k.local) != 0:
		return syscall.EADDRNOTAVAIL
	}
	if k.local.Addr().IsUnspecified() {
		k.local = netip.AddrPortFrom(source, k.local.Port())
	}
	k.newStream(k.stack.linkTo(peer), remote)
	return syscall.EINPROGRESS
}

// release frees the socket's port and closes its streams, after its last descriptor was closed.
func (k *socket) release() {
	k.stack.bound = slices.DeleteFunc(k.stack.bound, func(other *socket) bool { return other == k })
	if k.stream != nil {
		k.stream.abandon()
	}
	for _, conn := range k.backlog {
		conn.abort()
	}
	k.isListening, k.backlog = false, nil
}
