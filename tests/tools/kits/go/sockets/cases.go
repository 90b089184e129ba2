// What Linux and our stack must both do.

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

var cases = slices.Concat(transfers, endings, waits, addresses, descriptors, protocols)

const moment = 10 * time.Millisecond

// echo takes the path on which Go tries splice.
func echo(s *side) {
	c := s.accept()
	must(io.Copy(c, c))
	check(c.Close())
}

func ping(c net.Conn) {
	check(write(c, "ping"))
	expect(c, "ping")
}

var transfers = []testCase{
	{"a long text flows both ways, and a half-close ends it", echo, func(s *side) {
		c := s.dial()
		go func() {
			check(write(c, long))
			check(c.CloseWrite())
		}()
		expectAll(c, long)
	}},
	{"small writes keep their order", echo, func(s *side) {
		c := s.dial()
		for i := range 100 {
			check(write(c, long[i*70:][:70]))
			time.Sleep(time.Millisecond)
		}
		check(c.CloseWrite())
		expectAll(c, long[:7000])
	}},
	{"a close delivers all that writev has written", func(s *side) {
		expectAll(s.accept(), "a"+long+"z")
	}, func(s *side) {
		c := s.dial()
		must((&net.Buffers{[]byte("a"), nil, []byte(long), []byte("z")}).WriteTo(c))
		check(c.Close())
	}},
	{"concurrent writes don't mix", func(s *side) { expect(s.accept(), long+long) }, func(s *side) {
		c := s.dial()
		var both sync.WaitGroup
		both.Go(func() { check(write(c, long)) })
		both.Go(func() { check(write(c, long)) })
		both.Wait()
	}},
	{"a file is copied to a socket, and a socket to a file", echo, func(s *side) {
		c, file := s.dial(), must(os.Open(os.Args[0]))
		must(io.CopyN(c, file, 5000))
		check(c.CloseWrite())
		expect(c, "\x7fELF")
		sink := must(os.OpenFile(os.DevNull, os.O_WRONLY, 0))
		equal(must(sink.ReadFrom(c)), 4996)
		check(errors.Join(file.Close(), sink.Close()))
	}},
	{"a writer waits for a slow reader", func(s *side) {
		c := s.accept()
		written := s.await("written")
		equal(fmt.Sprint(must(io.Copy(io.Discard, c))), written)
	}, func(s *side) {
		c, total := s.dial(), 0
		for count, data := 1, []byte(long); count > 0; total += count {
			check(c.SetWriteDeadline(time.Now().Add(10 * moment)))
			var err error
			if count, err = c.Write(data); count < len(data) {
				fails(err, "write", os.ErrDeadlineExceeded)
			}
			equal(total < 100<<20, true)
		}
		s.notes.Store("written", fmt.Sprint(total))
		check(c.Close())
	}},
}

func isReset(s *side) {
	c := s.dial()
	check(write(c, "ab"))
	s.say("sent")
	err := readError(c)
	fails(err, "read", syscall.ECONNRESET)
	says(err, fmt.Sprintf("read tcp %v->%v: read: connection reset", c.LocalAddr(), c.RemoteAddr()))
	equal(readError(c), io.EOF)
	fails(write(c, "c"), "write", syscall.EPIPE)
}

var endings = []testCase{
	{"a close with unread data resets", func(s *side) {
		c := s.accept()
		expect(c, "a")
		check(c.Close())
	}, isReset},
	{"a close without lingering resets", func(s *side) {
		c := s.accept()
		expect(c, "ab")
		check(c.SetLinger(0))
		check(c.Close())
	}, isReset},
	{"a listener that closes resets its queue", func(s *side) {
		s.await("sent")
		check(s.listener.Close())
	}, isReset},
	{"only the first writes to a closed peer succeed", func(s *side) {
		check(s.accept().Close())
	}, func(s *side) {
		c := s.dial()
		expectAll(c, "")
		err := write(c, "a")
		for check(err); err == nil; err = write(c, "a") {
			time.Sleep(moment)
		}
		fails(err, "write", syscall.EPIPE)
	}},
	{"each half closes by itself", func(s *side) {
		c := s.accept()
		expectAll(c, "")
		check(write(c, "late"))
	}, func(s *side) {
		c := s.dial()
		check(c.CloseWrite())
		fails(write(c, "a"), "write", syscall.EPIPE)
		expect(c, "late")
		check(c.CloseRead())
		expectAll(c, "")
	}},
}

var waits = []testCase{
	{"a close ends a read and an accept", func(s *side) {
		s.accept()
		time.AfterFunc(moment, func() { s.listener.Close() })
		fails(errorOf(s.listener.Accept()), "accept", net.ErrClosed)
	}, func(s *side) {
		c := s.dial()
		time.AfterFunc(moment, func() { c.Close() })
		fails(readError(c), "read", net.ErrClosed)
		fails(write(c, "a"), "write", net.ErrClosed)
		fails(c.Close(), "close", net.ErrClosed)
	}},
	{"deadlines end waits, and do no harm", func(s *side) {
		echo(s)
		check(s.listener.SetDeadline(time.Now().Add(moment)))
		fails(errorOf(s.listener.Accept()), "accept", os.ErrDeadlineExceeded)
	}, func(s *side) {
		c := s.dial()
		timesOut(c, moment)
		var setter sync.WaitGroup
		setter.Go(func() {
			time.Sleep(moment)
			check(c.SetDeadline(time.Unix(1, 0)))
		})
		equal(readError(c).(net.Error).Timeout(), true)
		setter.Wait()
		fails(write(c, "a"), "write", os.ErrDeadlineExceeded)
		check(c.SetDeadline(time.Now().AddDate(1000, 0, 0)))
		ping(c)
		check(c.Close())
	}},
	{"a context ends a dial, but not its connection", echo, func(s *side) {
		limit, cancel := context.WithCancel(context.Background())
		c := must(new(net.Dialer).DialContext(limit, "tcp", s.address()))
		cancel()
		_, err := new(net.Dialer).DialContext(limit, "tcp", s.address())
		fails(err, "dial", context.Canceled)
		ping(c)
		check(c.Close())
	}},
}

func rawAddress(text string) *syscall.SockaddrInet4 {
	address := must(net.ResolveTCPAddr("tcp4", text))
	return &syscall.SockaddrInet4{Addr: [4]byte(address.IP.To4()), Port: address.Port}
}

var addresses = []testCase{
	{"both ends agree on their addresses", func(s *side) {
		c := s.accept()
		check(write(c, fmt.Sprint(c.LocalAddr(), c.RemoteAddr())))
	}, func(s *side) {
		c := s.dial()
		equal(c.RemoteAddr().(*net.TCPAddr).String(), s.address())
		expect(c, fmt.Sprint(c.RemoteAddr(), c.LocalAddr()))
	}},
	// The open connection keeps Linux from giving the port to another program.
	{"a port is in use, refuses after a close, and can be used again", func(s *side) {
		s.accept()
		fails(errorOf(net.Listen("tcp", s.address())), "listen", syscall.EADDRINUSE)
		check(s.listener.Close())
		s.say("closed")
		s.await("refused")
		s.listener = must(net.Listen("tcp", s.address())).(*net.TCPListener)
		s.say("open")
		check(write(s.accept(), "again"))
	}, func(s *side) {
		s.dial()
		s.await("closed")
		fails(errorOf(net.Dial("tcp", s.address())), "dial", syscall.ECONNREFUSED)
		s.say("refused")
		s.await("open")
		expect(s.dial(), "again")
	}},
}

const tcpUserTimeout = 18

func setUserTimeout(c syscall.RawConn, milliseconds int) error {
	return c.Control(func(fd uintptr) {
		check(syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpUserTimeout, milliseconds))
	})
}

var descriptors = []testCase{
	{"options are kept", idle, func(s *side) {
		dialer := net.Dialer{KeepAlive: 7 * time.Second,
			Control: func(_, _ string, c syscall.RawConn) error { return setUserTimeout(c, 20000) }}
		c := must(dialer.Dial("tcp", s.address())).(*net.TCPConn)
		check(errors.Join(c.SetReadBuffer(1<<16), c.SetWriteBuffer(1<<16)))
		check(must(c.SyscallConn()).Control(func(fd uintptr) {
			const level = syscall.IPPROTO_TCP
			equal(must(syscall.GetsockoptInt(int(fd), level, tcpUserTimeout)), 20000)
			equal(must(syscall.GetsockoptInt(int(fd), level, syscall.TCP_KEEPIDLE)), 7)
			equal(must(syscall.GetsockoptInt(int(fd), level, syscall.TCP_NODELAY)), 1)
			says(syscall.SetsockoptInt(int(fd), level, syscall.TCP_KEEPINTVL, 0), "invalid")
		}))
	}},
	{"a raw read peeks until it has enough", echo, func(s *side) {
		c := s.dial()
		check(write(c, "a"))
		time.AfterFunc(moment, func() { check(write(c, "b")) })
		check(must(c.SyscallConn()).Read(func(fd uintptr) bool {
			count, _, _ := syscall.Recvfrom(int(fd), make([]byte, 2), syscall.MSG_PEEK)
			return count == 2
		}))
		expect(c, "ab")
		check(c.Close())
	}},
	{"sockets can be duplicated, and made by hand", func(s *side) {
		file := must(s.listener.File())
		check(s.listener.Close())
		s.listener = must(net.FileListener(file)).(*net.TCPListener)
		check(file.Close())
		echo(s)
	}, func(s *side) {
		fd := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
		check(syscall.Connect(fd, rawAddress(s.address())))
		file := os.NewFile(uintptr(fd), "socket")
		check(write(file, "blocking"))
		expect(file, "blocking")
		c := must(net.FileConn(file))
		check(file.Close())
		ping(c)
		check(c.Close())
	}},
}

// Doubler is a service for net/rpc.
type Doubler struct{}

// Double stores twice the number in result.
func (Doubler) Double(number int, result *int) error {
	*result = 2 * number
	return nil
}

var protocols = []testCase{
	{"net/rpc works", func(s *side) {
		server := rpc.NewServer()
		check(server.Register(Doubler{}))
		server.ServeConn(s.accept())
	}, func(s *side) {
		client := must(rpc.Dial("tcp", s.address()))
		var calls sync.WaitGroup
		for i := range 20 {
			calls.Go(func() {
				var result int
				check(client.Call("Doubler.Double", i, &result))
				equal(result, 2*i)
			})
		}
		calls.Wait()
		check(client.Close())
	}},
	overHTTP("HTTP/1.1", (*http.Protocols).SetHTTP1),
	overHTTP("HTTP/2.0", (*http.Protocols).SetUnencryptedHTTP2),
}

func overHTTP(version string, enable func(*http.Protocols, bool)) testCase {
	only := new(http.Protocols)
	enable(only, true)
	answer := func(w http.ResponseWriter, request *http.Request) {
		must(w.Write(must(io.ReadAll(request.Body))))
	}
	return testCase{version + " works", func(s *side) {
		go (&http.Server{Protocols: only, Handler: http.HandlerFunc(answer)}).Serve(s.listener)
	}, func(s *side) {
		client := http.Client{Transport: &http.Transport{Protocols: only}}
		for _, body := range []string{"short", long[:100000], ""} {
			response := must(client.Post("http://"+s.address(), "", strings.NewReader(body)))
			equal(response.Proto, version)
			expectAll(response.Body, body)
			check(response.Body.Close())
		}
	}}
}
