// Reaches for the real machine, and for what the package has made before any server started.

package main

import (
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

var (
	born       = time.Now()
	realTicker = time.NewTicker(time.Hour)
	realTimer  = time.AfterFunc(time.Hour, func() {})
	jobs       = make(chan func(), 1)
	device, _  = os.Open("/dev/urandom")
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

func selectInKernel(*server) { _, _ = syscall.Select(0, nil, nil, nil, &syscall.Timeval{Usec: 1}) }

func pollInKernel(*server) {
	_, _, _ = syscall.Syscall6(syscall.SYS_PPOLL, 0, 0, uintptr(unsafe.Pointer(&syscall.Timespec{})),
		0, 0, 0)
}

//go:linkname vgetrandom runtime.vgetrandom
func vgetrandom(room []byte, flags uint32) (size int, isSupported bool)

// getrandom does the same as unix.Getrandom, which tries the vDSO first.
func getrandom(see func(any)) {
	room := make([]byte, 8)
	if _, isSupported := vgetrandom(room, 0); !isSupported {
		number := map[string]uintptr{"amd64": 318, "arm64": 278}[runtime.GOARCH]
		_, _, _ = syscall.Syscall(number, uintptr(unsafe.Pointer(&room[0])), 8, 0)
	}
	see(room)
}

func readDevice(see func(any)) {
	room := make([]byte, 8)
	_, _ = device.Read(room)
	see(room)
}

func observeWithSpace(s *server) { s.Observe("applied state", 1, nil) }

func noteClocks(*server) {
	before := time.Now()
	_ = syscall.Nanosleep(&syscall.Timespec{Nsec: 5e6}, nil)
	var clock syscall.Timespec
	_, _, _ = syscall.Syscall(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&clock)), 0)
	var day syscall.Timeval
	_ = syscall.Gettimeofday(&day)
	seconds, _ := syscall.Time(nil)
	note(time.Since(before) >= 5*time.Millisecond, time.Since(born).Round(time.Minute), clock.Sec,
		day.Sec, seconds, syscall.Gettid() == os.Getpid(), syscall.Kill(os.Getpid(), 0))
}
