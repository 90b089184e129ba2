// Mistakes of a library or an adapter that Whitewater must explain.

package main

import (
	"log"
	"math"
	"net"
	"sync/atomic"
	"time"

	"whitewater/ww"
)

func sendToNobody(*server) {
	time.AfterFunc(math.MaxInt64, func() {})
	make(chan int) <- 1
}

func readPastTheEnd(s *server) { _ = s.Entries[3] }

func startPlainly(*ww.Harness, *ww.Start) ww.Server { panic("no entry 7") }

func giveUp(*server) { log.Fatal("the disk is odd") }

func spin(*server) {
	for done := new(atomic.Bool); !done.Load(); {
	}
}

func spinInStatus(s *server) { s.inStatus = func() { spin(s) } }

func keepTheLock(s *server) {
	s.lock.Lock()
	time.Sleep(time.Second)
}

func listen(*server) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err == nil {
		_, err = listener.Accept()
	}
	panic(err)
}

// poll is wasteful but correct, so time must pass for it.
func poll(s *server) {
	for timeout := time.After(10 * time.Millisecond); ; {
		select {
		case <-timeout:
			note("timed out")
			return
		default:
		}
	}
}
