// Simulates the system calls for time and random numbers, or names those that it can't simulate.

package files

import (
	"math/rand"
	"syscall"
	"time"
)

// realWaits names the calls that would wait in real time.
var realWaits = map[uintptr]string{
	syscall.SYS_CLOCK_NANOSLEEP: "clock_nanosleep", syscall.SYS_TIMERFD_CREATE: "timerfd_create",
	syscall.SYS_PSELECT6: "select", syscall.SYS_PPOLL: "poll",
}

// AnswerForClock answers a call for the time, a sleep, or random bytes. Otherwise, ok is false.
func (c *Call) AnswerForClock() (result uintptr, ok bool) {
	switch c.Number {
	case sysGetrandom:
		return fillAtRandom(c.Buffer(0)), true
	case syscall.SYS_CLOCK_GETTIME:
		*(*syscall.Timespec)(c.Pointer(1)) = syscall.NsecToTimespec(time.Now().UnixNano())
	case syscall.SYS_NANOSLEEP:
		time.Sleep(time.Duration((*syscall.Timespec)(c.Pointer(0)).Nano()))
	default:
		return 0, false
	}
	return 0, true
}

// RealSource returns the name of the real timer or the real random device that a call uses, or "".
func (c *Call) RealSource() string {
	if c.Number == syscall.SYS_OPENAT {
		if name := c.text(1); name == "/dev/urandom" || name == "/dev/random" {
			return name
		}
	}
	return realWaits[c.Number]
}

func fillAtRandom(room []byte) uintptr {
	for i := range room {
		room[i] = byte(rand.Uint32())
	}
	return uintptr(len(room))
}
