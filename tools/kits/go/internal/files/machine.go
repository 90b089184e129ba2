// Hides the real machine from a server that runs under package whole. These calls come even before
// this package is initialized, so this file uses no table.

package files

import (
	"math/rand"
	"path"
	"strings"
	"syscall"
	"time"
)

// Machine is the simulated host of a server under package whole: its name, its output, and its
// signals.
type Machine interface {
	Name() string
	// Print gets the standard output and the standard error.
	Print(text []byte)
	// Signal gets a signal that the process sends to itself.
	Signal(syscall.Signal)
}

const (
	sysPidfdOpen = 434
	randomDevice = lowestDescriptor - 1 // the descriptor of /dev/urandom
)

// AnswerForMachine answers a call that would reveal the real machine, such as uname or getrandom.
// For any other call, ok is false.
func (c Call) AnswerForMachine(m Machine) (result uintptr, err syscall.Errno, ok bool) {
	c.modernize()
	if result, err = c.answerForDevice(m); err == unknownCall {
		result, err = c.answerForSystem(m)
	}
	return result, err, err != unknownCall
}

// IsForClock returns true for a call for the time, a sleep, or random bytes. AnswerForMachine needs
// no Machine for those.
func (c Call) IsForClock() bool {
	return c.Number == syscall.SYS_CLOCK_GETTIME || c.Number == syscall.SYS_NANOSLEEP ||
		c.Number == syscall.SYS_GETTIMEOFDAY || c.Number == sysGetrandom
}

// ReadRandomDevice answers a read of the real /dev/random or /dev/urandom, which the program may
// have opened before its servers started. For any other call, ok is false.
func (c Call) ReadRandomDevice() (size uintptr, ok bool) {
	const random, urandom = 0x108, 0x109 // their device numbers
	var status syscall.Stat_t
	if c.Number == syscall.SYS_READ && c.word(0) < lowestDescriptor &&
		syscall.Fstat(c.Integer(0), &status) == nil &&
		(status.Rdev == random || status.Rdev == urandom) {
		return fillAtRandom(c.Buffer(1)), true
	}
	return 0, false
}

// answerForDevice handles the three standard descriptors, and /dev/urandom.
func (c *Call) answerForDevice(m Machine) (uintptr, errno) {
	if c.word(0) > 2 && c.word(0) != randomDevice {
		return 0, unknownCall
	}
	switch c.Number {
	case syscall.SYS_READ:
		if c.word(0) != randomDevice {
			select {} // standard input blocks forever
		}
		return fillAtRandom(c.Buffer(1)), 0
	case syscall.SYS_WRITE:
		m.Print(append([]byte(nil), c.Buffer(1)...)) // a copy, because the buffer must not escape
		return c.word(2), 0
	case syscall.SYS_FSTAT:
		*(*syscall.Stat_t)(c.Pointer(1)) = syscall.Stat_t{Mode: syscall.S_IFIFO | 0o600}
	case syscall.SYS_IOCTL:
		return 0, syscall.ENOTTY
	case syscall.SYS_CLOSE, syscall.SYS_FSYNC:
	default:
		return 0, unknownCall
	}
	return 0, 0
}

// answerForSystem answers the calls that would reveal the real machine, such as its name, memory,
// or clock, with values that are the same everywhere. It returns unknownCall for all other calls.
func (c *Call) answerForSystem(m Machine) (uintptr, errno) {
	switch c.Number {
	case syscall.SYS_OPENAT, sysFstatat, syscall.SYS_READLINKAT:
		return c.answerForSpecialFile(path.Clean(c.text(1)))
	case syscall.SYS_GETCWD:
		return uintptr(copy(c.Buffer(0), Folder+"\x00")), 0
	case sysGetrandom:
		return fillAtRandom(c.Buffer(0)), 0
	case syscall.SYS_UNAME:
		fields := (*[6][65]byte)(c.Pointer(0))
		*fields = [6][65]byte{}
		for i, text := range [...]string{"Linux", m.Name(), "6.1.0"} {
			copy(fields[i][:], text)
		}
	case syscall.SYS_SYSINFO:
		*(*syscall.Sysinfo_t)(c.Pointer(0)) =
			syscall.Sysinfo_t{Totalram: 16 << 30, Freeram: 8 << 30, Unit: 1}
	case syscall.SYS_GETRUSAGE:
		*(*syscall.Rusage)(c.Pointer(1)) = syscall.Rusage{}
	case syscall.SYS_CLOCK_GETTIME:
		*(*syscall.Timespec)(c.Pointer(1)) = syscall.NsecToTimespec(time.Now().UnixNano())
	case syscall.SYS_GETTIMEOFDAY:
		if now := (*syscall.Timeval)(c.Pointer(0)); now != nil {
			*now = syscall.NsecToTimeval(time.Now().UnixMicro() * 1000)
		}
	case syscall.SYS_NANOSLEEP:
		time.Sleep(time.Duration((*syscall.Timespec)(c.Pointer(0)).Nano()))
	case syscall.SYS_KILL:
		if c.Integer(0) != syscall.Getpid() {
			return 0, syscall.ESRCH
		} else if c.Integer(1) != 0 {
			m.Signal(syscall.Signal(c.Integer(1)))
		}
	case sysPidfdOpen, syscall.SYS_SCHED_GETAFFINITY, syscall.SYS_TIMES:
		return 0, syscall.ENOSYS
	default:
		return 0, unknownCall
	}
	return 0, 0
}

// answerForSpecialFile hides /proc and /sys. NATS, for one, reads its use of memory there, and
// sends it to the other servers.
func (c *Call) answerForSpecialFile(name string) (uintptr, errno) {
	switch opens := c.Number == syscall.SYS_OPENAT; {
	case name == "/proc/self/exe" && c.Number == syscall.SYS_READLINKAT:
		return uintptr(copy(c.Buffer(2), Folder+"/server")), 0
	case strings.HasPrefix(name+"/", "/proc/"), strings.HasPrefix(name+"/", "/sys/"):
		return 0, syscall.ENOENT
	case opens && (name == "/dev/urandom" || name == "/dev/random"):
		return randomDevice, 0
	case opens && (name == "/dev/stdout" || name == "/dev/stderr"):
		return 2, 0
	}
	return 0, unknownCall
}

func fillAtRandom(room []byte) uintptr {
	for i := range room {
		room[i] = byte(rand.Uint32())
	}
	return uintptr(len(room))
}
