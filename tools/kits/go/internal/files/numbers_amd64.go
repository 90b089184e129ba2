// The system calls that are special to x86-64.

package files

import "syscall"

const (
	sysFstatat       = syscall.SYS_NEWFSTATAT
	sysSyncfs        = 306
	sysRenameat2     = 316
	sysGetrandom     = 318
	sysExecveat      = 322
	sysCopyFileRange = 326
	sysPreadv2       = 327
	sysPwritev2      = 328
	sysPkeyMprotect  = 329
	sysStatx         = 332
)

// modernize replaces a legacy call by the equivalent that all processors have: open by openat.
func (c *Call) modernize() {
	a, here := &c.Arguments, number(workingFolder)
	switch c.Number {
	case syscall.SYS_OPEN:
		c.become(syscall.SYS_OPENAT, here, a[0], a[1], a[2])
	case syscall.SYS_CREAT:
		const flags = syscall.O_CREAT | syscall.O_WRONLY | syscall.O_TRUNC
		c.become(syscall.SYS_OPENAT, here, a[0], number(flags), a[1])
	case syscall.SYS_STAT:
		c.become(sysFstatat, here, a[0], a[1])
	case syscall.SYS_LSTAT:
		c.become(sysFstatat, here, a[0], a[1], number(noFollow))
	case syscall.SYS_ACCESS:
		c.become(syscall.SYS_FACCESSAT, here, a[0], a[1])
	case syscall.SYS_MKDIR:
		c.become(syscall.SYS_MKDIRAT, here, a[0], a[1])
	case syscall.SYS_MKNOD:
		c.become(syscall.SYS_MKNODAT, here, a[0], a[1], a[2])
	case syscall.SYS_RMDIR:
		c.become(syscall.SYS_UNLINKAT, here, a[0], number(removesFolder))
	case syscall.SYS_UNLINK:
		c.become(syscall.SYS_UNLINKAT, here, a[0])
	case syscall.SYS_RENAME:
		c.become(syscall.SYS_RENAMEAT, here, a[0], here, a[1])
	case syscall.SYS_LINK:
		c.become(syscall.SYS_LINKAT, here, a[0], here, a[1])
	case syscall.SYS_SYMLINK:
		c.become(syscall.SYS_SYMLINKAT, a[0], here, a[1])
	case syscall.SYS_CHMOD:
		c.become(syscall.SYS_FCHMODAT, here, a[0], a[1])
	case syscall.SYS_DUP2:
		if a[0] != a[1] {
			c.become(syscall.SYS_DUP3, a[0], a[1])
		}
	}
}

func (c *Call) become(number uintptr, arguments ...Argument) {
	*c = Call{Number: number}
	copy(c.Arguments[:], arguments)
}

func init() {
	forbidden[syscall.SYS_FORK], forbidden[syscall.SYS_VFORK] = "fork", "vfork"
	RealWaits[syscall.SYS_SELECT], RealWaits[syscall.SYS_POLL] = "select", "poll"
	pathCalls[syscall.SYS_CHOWN] = pathCall{"chown", 0, changes, exists}
	pathCalls[syscall.SYS_LCHOWN] = pathCall{"lchown", 0, changes, exists}
	pathCalls[syscall.SYS_UTIME] = pathCall{"utime", 0, changes, exists}
	pathCalls[syscall.SYS_UTIMES] = pathCall{"utimes", 0, changes, exists}
	pathCalls[syscall.SYS_FUTIMESAT] = pathCall{"futimesat", 1, changes, exists}
}
