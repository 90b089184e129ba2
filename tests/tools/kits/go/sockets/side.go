// Command sockets tests the kit's TCP. Built with `go`, it runs the cases on Linux's loopback, to
// show that they expect the right things. Built with `whitewater-go`, it runs them on our stack.
package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"time"
)

// A testCase has two sides, which run at the same time. It fails by a panic.
type testCase struct {
	name           string
	server, client func(*side)
}

// A side of a case runs on some machine. The server's listener is open before either begins.
type side struct {
	listener *net.TCPListener // only for the server
	notes    *sync.Map        // shared, because two simulated machines can't share a channel
}

func (c testCase) sides(host string) (server, client func()) {
	notes := new(sync.Map)
	server = func() {
		s := &side{must(net.Listen("tcp", host+":0")).(*net.TCPListener), notes}
		notes.Store("address", s.listener.Addr().String())
		c.server(s)
		s.await("done")
		s.listener.Close()
	}
	return server, func() {
		s := &side{notes: notes}
		c.client(s)
		s.say("done")
	}
}

func idle(*side) {}

func (s *side) say(note string) { s.notes.Store(note, "") }

func (s *side) await(note string) string {
	for pause := time.Millisecond; ; pause += pause / 8 {
		if value, ok := s.notes.Load(note); ok {
			return value.(string)
		}
		time.Sleep(pause)
	}
}

func (s *side) address() string { return s.await("address") }

func (s *side) accept() *net.TCPConn { return keep(must(s.listener.AcceptTCP())) }

func (s *side) dial() *net.TCPConn { return dial(s.address()) }

func dial(address string) *net.TCPConn {
	return keep(must(net.Dial("tcp", address)).(*net.TCPConn))
}

var kept sync.Map

// keep prevents that a finalizer closes a connection while the other side still uses it.
func keep(c *net.TCPConn) *net.TCPConn {
	kept.Store(c, nil)
	return c
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func errorOf[T any](_ T, err error) error { return err }

func equal[T comparable](got, expected T) {
	if got != expected {
		panic(fmt.Sprintf("got %.200s instead of %.200s", fmt.Sprint(got), fmt.Sprint(expected)))
	}
}

// fails expects a *net.OpError of this operation, with this cause.
func fails(err error, operation string, cause error) {
	if got, ok := err.(*net.OpError); !ok || got.Op != operation || !errors.Is(err, cause) {
		panic(fmt.Sprintf("got %v instead of %s: %v", err, operation, cause))
	}
}

func says(err error, part string) {
	if !strings.Contains(fmt.Sprint(err), part) {
		panic(fmt.Sprintf("%v lacks %q", err, part))
	}
}

func write(c io.Writer, text string) error { return errorOf(io.WriteString(c, text)) }

func readError(c io.Reader) error { return errorOf(c.Read(make([]byte, 1))) }

func expect(c io.Reader, text string) {
	got := make([]byte, len(text))
	must(io.ReadFull(c, got))
	equal(string(got), text)
}

func expectAll(c io.Reader, text string) {
	expect(c, text)
	equal(readError(c), io.EOF)
}

// timesOut shows that a connection is open, and has no input.
func timesOut(c net.Conn, after time.Duration) {
	check(c.SetReadDeadline(time.Now().Add(after)))
	fails(readError(c), "read", os.ErrDeadlineExceeded)
	check(c.SetReadDeadline(time.Time{}))
}

// long exceeds our buffers, and no part of it repeats.
var long = func() string {
	var text []byte
	for len(text) < 3<<19 {
		text = fmt.Append(text, len(text), " ")
	}
	return string(text)
}()
