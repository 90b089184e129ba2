// Connects package tcp to internal/poll, which it may not import.

package syscall

// A Poller takes the place of the runtime's poller for one descriptor. Package tcp implements it
// for simulated sockets.
type Poller interface {
	Check(mode int) Errno
	Wait(mode int) Errno
	SetDeadline(mode int, nanoseconds int64)
	Evict()
}

// PollerOf returns nil unless the descriptor is a simulated socket. Package tcp replaces it.
var PollerOf = func(descriptor int) Poller { return nil }

// ObservedFcntl calls fcntl through this package, so that the call reaches the simulation
// (Observer) instead of the kernel.
func ObservedFcntl(descriptor, command, value int) (int, error) {
	return fcntl(descriptor, command, value)
}
