// The addresses, names, and interfaces of the simulated machines.

package tcp

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

const highestServer = 254

var loopback = netip.AddrFrom4([4]byte{127, 0, 0, 1})

// Host returns the address of a server, such as "10.0.0.3".
func Host(id uint64) string { return addressOf(id).String() }

func addressOf(id uint64) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, byte(id)}) }

// serverAt returns the ID of the server with this address, or 0 if no server can have it.
func serverAt(address netip.Addr) uint64 {
	if id := uint64(address.As16()[15]); address == addressOf(id) && id <= highestServer {
		return id
	}
	return 0
}

func (s *Stack) isOwn(address netip.Addr) bool {
	return address.IsUnspecified() || address.IsLoopback() || address == addressOf(s.self)
}

// machine answers the questions of package net that aren't system calls.
type machine struct{ current func() *Stack }

// IsRunning returns false outside of the events of a server.
func (m machine) IsRunning() bool { return m.current() != nil }

// Check explains why a kind of socket doesn't exist, or returns nil.
func (machine) Check(family, kind int) error {
	var missing string
	switch {
	case family == syscall.AF_UNIX:
		missing = "Unix sockets, so use TCP on 127.0.0.1"
	case kind == syscall.SOCK_DGRAM:
		missing = "UDP, so use TCP, or turn off the feature that needs it"
	case kind != syscall.SOCK_STREAM:
		missing = "raw sockets, so use TCP"
	case family != syscall.AF_INET:
		missing = "IPv6, so use 127.0.0.1 or whole.Host"
	default:
		return nil
	}
	return fmt.Errorf("Whitewater simulates no %s (%w)", missing, syscall.EAFNOSUPPORT)
}

// LookUp returns the address of "localhost" or of a name such as "n3", and "" for all others.
func (machine) LookUp(name string) string {
	name = strings.ToLower(strings.TrimSuffix(name, "."))
	if name == "localhost" {
		return loopback.String()
	}
	id, _ := strconv.ParseUint(strings.TrimPrefix(name, "n"), 10, 64)
	if id == 0 || id > highestServer || name != fmt.Sprint("n", id) {
		return ""
	}
	return Host(id)
}

// NameOf is the inverse of LookUp.
func (machine) NameOf(text string) string {
	if address, _ := netip.ParseAddr(text); address == loopback {
		return "localhost"
	} else if id := serverAt(address); id != 0 {
		return fmt.Sprint("n", id)
	}
	return ""
}

// Interfaces returns the network interface with this index, or all of them for 0.
func (m machine) Interfaces(index int) []net.Interface {
	const works = net.FlagUp | net.FlagRunning
	devices := []net.Interface{{Index: 1, MTU: 65536, Name: "lo", Flags: works | net.FlagLoopback}}
	if s := m.current(); s != nil {
		devices = append(devices, net.Interface{Index: 2, MTU: 1500, Name: "eth0",
			HardwareAddr: []byte{2, 0, 10, 0, 0, byte(s.self)}, Flags: works | net.FlagBroadcast})
	}
	isUnwanted := func(device net.Interface) bool { return index != 0 && index != device.Index }
	return slices.DeleteFunc(devices, isUnwanted)
}

// Addresses returns the addresses of a network interface, or of all interfaces for nil.
func (m machine) Addresses(device *net.Interface) (addresses []net.Addr) {
	if device == nil || device.Index == 1 {
		loopback := &net.IPNet{IP: net.IPv4(127, 0, 0, 1), Mask: net.CIDRMask(8, 32)}
		addresses = append(addresses, loopback)
	}
	if s := m.current(); s != nil && (device == nil || device.Index == 2) {
		own := &net.IPNet{IP: net.ParseIP(Host(s.self)), Mask: net.CIDRMask(24, 32)}
		addresses = append(addresses, own)
	}
	return addresses
}
