// Reaches for the real machine, and for what the package has made before any server started.

package main

import (
	"os"
	"syscall"
	"time"
	"unsafe"
)

var (
	born       = time.Now()
	realTicker = time.NewTicker(time.Hour)
	realTimer  = time.AfterFunc(time.Hour, func() {})
	jobs       = make(chan func(), 1)
)

func init() {
	go func() {
		for job := range jobs {
			job()
		}
	}()
}

func useRealWorker(*server) { jobs <- func() {} }

func useRealTicker(*server) { <-realTicker.C }

func resetRealTimer(*server) { realTimer.Reset(time.Millisecond) }

func observeWithSpace(s *server) { s.Observe("applied state", 1, nil) }

func noteClocks(*server) {
	before := time.Now()
	_ = syscall.Nanosleep(&syscall.Timespec{Nsec: 5e6}, nil)
	var clock syscall.Timespec
	_, _, _ = syscall.Syscall(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&clock)), 0)
	note(time.Since(before) >= 5*time.Millisecond, time.Since(born).Round(time.Minute), clock.Sec,
		syscall.Kill(os.Getpid(), 0))
}
