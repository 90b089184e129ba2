// What our stack does when networks and machines fail, and what it costs. All times are simulated.

//go:build whitewater

package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"syscall"
	"time"
)

// A trial begins with a quiet connection from n2 to a listener on n1.
type trial struct {
	name string
	run  func(*pair)
}

type pair struct {
	*network
	listener       *net.TCPListener
	server, client *net.TCPConn
}

func newPair() *pair {
	p := &pair{network: newNetwork(0, faults{})}
	p.listen()
	p.connect()
	return p
}

func (p *pair) listen() {
	p.start(1, func() { p.listener = must(net.Listen("tcp", ":80")).(*net.TCPListener) })
}

func (p *pair) connect() {
	p.start(1, func() { p.server = keep(must(p.listener.AcceptTCP())) })
	p.run(2, func() { p.client = dial("n1:80") })
}

func (p *pair) restart(id uint64) {
	p.powerOff(id)
	p.boot(id)
}

// clientFails returns how long a read takes to fail.
func (p *pair) clientFails(cause error) time.Duration {
	return p.run(2, func() { fails(readError(p.client), "read", cause) })
}

func (p *pair) clientWrites(text string) { p.start(2, func() { check(write(p.client, text)) }) }

func (p *pair) serverReads(text string) time.Duration {
	return p.run(1, func() { expect(p.server, text) })
}

// texts returns those of the messages since the last call.
func (p *pair) texts() string {
	var lines []string
	for _, packet := range p.sent {
		lines = append(lines, packet.text)
	}
	p.sent = nil
	return strings.Join(lines, "; ")
}

func atMost[T int | time.Duration](got, limit T) { equal(max(got, limit), limit) }

const heartbeat = 50 * time.Millisecond

var partitions = []trial{
	{"a partition stalls a stream, which goes on soon after the heal", func(p *pair) {
		p.isCut = true
		p.clientWrites(long)
		p.start(1, func() { timesOut(p.server, time.Minute) })
		p.wait(time.Minute + moment)
		atMost(len(p.sent), 310)
		atMost(len(p.sent[len(p.sent)-1].data), 5000)
		p.isCut = false
		atMost(p.serverReads(long), 5*heartbeat)
	}},
	{"a dial into a partition ends with its context, or times out", func(p *pair) {
		p.isCut = true
		equal(p.run(2, func() {
			equal(errorOf(net.DialTimeout("tcp", "n1:80", time.Second)).(net.Error).Timeout(), true)
			limit, cancel := context.WithCancel(context.Background())
			time.AfterFunc(time.Second, cancel)
			_, err := new(net.Dialer).DialContext(limit, "tcp", "n1:80")
			fails(err, "dial", context.Canceled)
			fails(errorOf(net.Dial("tcp", "n1:80")), "dial", syscall.ETIMEDOUT)
		}), (1+1+127)*time.Second)
	}},
	{"the next write reveals a loss", func(p *pair) {
		p.isCut = true
		p.clientWrites("a")
		p.isCut = false
		p.clientWrites("b")
		atMost(p.serverReads("ab"), heartbeat/4)
	}},
	{"a message that is overtaken isn't sent again", func(p *pair) {
		p.clientWrites("a")
		p.clientWrites("b")
		slices.Reverse(p.flying)
		equal(p.serverReads("ab"), latency)
	}},
	{"late copies of a whole connection open no second one", func(p *pair) {
		p.clientWrites("pay")
		p.run(2, func() { check(p.client.Close()) })
		p.run(1, func() {
			expectAll(p.server, "pay")
			check(p.server.Close())
		})
		p.wait(time.Second)
		for _, packet := range p.sent {
			p.post(packet)
		}
		p.run(1, func() {
			check(p.listener.SetDeadline(time.Now().Add(time.Minute)))
			says(errorOf(p.listener.Accept()), "i/o timeout")
		})
	}},
}

var crashes = []trial{
	{"a restarted peer resets a stream, even if it has a new one", func(p *pair) {
		old := p.client
		p.restart(1)
		p.listen()
		p.connect()
		p.client = old
		p.clientWrites("a")
		equal(p.clientFails(syscall.ECONNRESET), 2*latency)
		p.run(1, func() { timesOut(p.server, time.Second) })
	}},
	{"a restarted dialer uses its port again", func(p *pair) {
		old := p.server
		p.restart(2)
		p.connect()
		equal(p.server.RemoteAddr().String(), old.RemoteAddr().String())
		p.run(1, func() {
			check(write(old, "old"))
			check(write(p.server, "new"))
			fails(readError(old), "read", syscall.ECONNRESET)
		})
		p.run(2, func() { expect(p.client, "new") })
	}},
	{"a kill resets at once, and what has arrived can be read", func(p *pair) {
		p.run(1, func() { check(write(p.server, "last")) })
		p.start(2, func() { fails(write(p.client, long), "write", syscall.ECONNRESET) })
		p.wait(time.Second)
		p.powerOff(1)
		p.event(2, func() { current.PeerEnded(1, 1) })
		equal(p.run(2, func() { expect(p.client, "last") }), 0)
	}},
	{"a dial waits for a restart, and late news of the kill does no harm", func(p *pair) {
		p.powerOff(1)
		p.start(2, func() { p.client = dial("n1:80") })
		p.event(2, func() { current.PeerEnded(1, 1) })
		p.wait(time.Second)
		p.boot(1)
		p.listen()
		atMost(p.run(1, func() { p.server = must(p.listener.AcceptTCP()) }), 5*heartbeat)
		p.event(2, func() { current.PeerEnded(1, 1) })
		p.clientWrites("a")
		p.serverReads("a")
	}},
	{"without keep-alive, a power loss shows only after a write", func(p *pair) {
		p.powerOff(1)
		p.run(2, func() {
			check(p.client.SetKeepAlive(false))
			timesOut(p.client, time.Hour)
		})
		p.clientWrites("a")
		equal(p.clientFails(syscall.ETIMEDOUT), 925*time.Second)
	}},
	{"keep-alive finds a dead peer", func(p *pair) {
		p.powerOff(1)
		equal(p.clientFails(syscall.ETIMEDOUT).Round(time.Second), (15+9*15)*time.Second)
	}},
	{"TCP_USER_TIMEOUT shortens the wait", func(p *pair) {
		p.run(2, func() { check(setUserTimeout(must(p.client.SyscallConn()), 2000)) })
		p.wait(time.Minute)
		p.powerOff(1)
		p.clientWrites("a")
		equal(p.clientFails(syscall.ETIMEDOUT), 2*time.Second)
	}},
	{"a peer that is only idle or slow never times out", func(p *pair) {
		p.wait(time.Hour)
		p.clientWrites(long)
		p.wait(20 * time.Minute)
		p.serverReads(long)
	}},
}

var costs = []trial{
	{"an event sends one message, whose text says what it holds", func(p *pair) {
		equal(p.texts(), "tcp 32768>80 connect; tcp 80>32768 accept; tcp ack")
		first := p.client
		p.connect()
		p.texts()
		p.run(2, func() {
			check(write(first, "ab"))
			check(write(p.client, "c"))
			check(write(first, "d"))
			check(first.Close())
		})
		equal(p.texts(), "tcp 32768>80 3 bytes and close, 32769>80 1 byte")
	}},
	{"heartbeats with deadlines need no further message or timer", func(p *pair) {
		p.event(1, func() { go io.Copy(p.server, p.server) })
		p.texts()
		for range 100 {
			p.run(2, func() {
				check(p.client.SetDeadline(time.Now().Add(moment)))
				ping(p.client)
			})
			p.wait(heartbeat)
		}
		equal(fmt.Sprint(len(p.sent), p.ticks), "200 0")
	}},
	{"a reset follows what its event has written", func(p *pair) {
		p.texts()
		p.run(2, func() {
			check(write(p.client, "bye"))
			check(p.client.SetLinger(0))
			check(p.client.Close())
		})
		equal(p.texts(), "tcp 32768>80 3 bytes, 32768>80 reset")
		p.serverReads("bye")
	}},
	{"closed streams fall silent", func(p *pair) {
		p.texts()
		p.run(2, func() { check(p.client.Close()) })
		p.wait(moment)
		p.run(1, func() { check(p.server.Close()) })
		p.wait(time.Hour)
		equal(p.texts(), "tcp 32768>80 close; tcp 80>32768 close; tcp ack")
	}},
}
