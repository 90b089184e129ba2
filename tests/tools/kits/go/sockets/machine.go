// What a simulated machine has, and that the real one is out of its reach.

//go:build whitewater

package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"syscall"
)

func onServer(task func()) func(*pair) { return func(p *pair) { p.run(1, task) } }

var machines = []trial{
	{"only servers and localhost have names", onServer(func() {
		// Even a broken overlay must ask no real name server.
		r, limit := &net.Resolver{Dial: func(context.Context, string, string) (net.Conn, error) {
			panic("a lookup uses DNS")
		}}, context.Background()
		equal(fmt.Sprint(must(r.LookupHost(limit, "N12."))), "[10.0.0.12]")
		equal(fmt.Sprint(must(r.LookupIP(limit, "ip", "localhost"))), "[127.0.0.1]")
		equal(fmt.Sprint(must(r.LookupAddr(limit, "10.0.0.2"))), "[n2]")
		for _, name := range []string{"raft.invalid", "n0", "n01", "n255", "n", "1"} {
			for _, err := range []error{
				errorOf(r.LookupHost(limit, name)), errorOf(r.LookupIPAddr(limit, name)),
				errorOf(r.LookupCNAME(limit, name)), errorOf(r.LookupTXT(limit, name))} {
				equal(err.(*net.DNSError).IsNotFound, true)
			}
		}
	})},
	{"a machine has two interfaces", onServer(func() {
		equal(fmt.Sprint(must(net.InterfaceAddrs())), "[127.0.0.1/8 10.0.0.1/24]")
		equal(fmt.Sprint(must(must(net.InterfaceByName("eth0")).Addrs())), "[10.0.0.1/24]")
		equal(must(net.InterfaceByIndex(1)).Flags.String(), "up|loopback|running")
		fails(errorOf(net.Listen("tcp", "n2:81")), "listen", syscall.EADDRNOTAVAIL)
		fails(errorOf(net.Listen("tcp", "[::]:80")), "listen", syscall.EADDRINUSE)
	})},
	{"each machine has its own loopback", func(p *pair) {
		p.run(1, func() {
			equal(dial(":80").LocalAddr().String(), "127.0.0.1:32768")
			p.listener = must(net.Listen("tcp", "localhost:81")).(*net.TCPListener)
		})
		p.run(2, func() {
			fails(errorOf(net.Dial("tcp", "n1:81")), "dial", syscall.ECONNREFUSED)
			fails(errorOf(net.Dial("tcp", "localhost:81")), "dial", syscall.ECONNREFUSED)
		})
	}},
	{"other sockets fail with a sentence", onServer(func() {
		says(errorOf(net.ListenPacket("udp", "127.0.0.1:0")), "simulates no UDP, so use TCP")
		says(errorOf(net.Listen("unix", "@whitewater")), "simulates no Unix sockets")
		says(errorOf(net.Listen("tcp", "[::1]:0")), "simulates no IPv6")
	})},
}

// realListener is the address at which the real build of this program listens, or "".
var realListener = os.Getenv("REAL_LISTENER")

// missesRealListener tries it through package net and by hand. The errors must have these parts.
func missesRealListener(ofDial string, byHand syscall.Errno) {
	says(errorOf(net.Dial("tcp", realListener)), ofDial)
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err == nil {
		err = syscall.Connect(fd, rawAddress(realListener))
	}
	equal(errors.Is(err, byHand), true)
}

func missesOutsideOfServer() {
	missesRealListener("only a simulated server has a network", syscall.EACCES)
}

func init() {
	if realListener != "" {
		missesOutsideOfServer()
	}
}

func missesEverywhere(n *network) {
	missesOutsideOfServer()
	n.event(1, missesOutsideOfServer) // as in Status
	n.run(1, func() { missesRealListener("connection refused", syscall.ECONNREFUSED) })
}
