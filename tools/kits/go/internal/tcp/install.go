// Connects this package to the changed standard library.

//go:build whitewater_network

package tcp

import (
	"net"
	"runtime"
	"syscall"

	"whitewater/internal/files"
)

// Install gives the sockets of each server to its stack, which current returns. Other system calls
// go on to the observer of package sim. Call it once, before any server starts.
func Install(current func() *Stack) {
	net.Simulated = machine{current}
	others := syscall.Observer
	syscall.Observer = func(number uintptr, given [6]files.Argument) (uintptr, errno) {
		if number != syscall.SYS_SOCKET && !isDescriptor(given[0].Word) || current() == nil {
			return others(number, given)
		}
		result, err := current().answer(&call{files.Call{Number: number, Arguments: given}})
		return uintptr(result), err
	}
	syscall.PollerOf = func(number int) syscall.Poller {
		if isDescriptor(uintptr(number)) && runtime.IsObserved() {
			if d := current().descriptors[number]; d != nil {
				return d
			}
		}
		return nil
	}
}
