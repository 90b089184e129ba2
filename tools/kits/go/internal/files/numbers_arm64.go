// The system calls that are special to 64-bit ARM.

package files

import "syscall"

const (
	sysFstatat       = syscall.SYS_FSTATAT
	sysSyncfs        = syscall.SYS_SYNCFS
	sysRenameat2     = syscall.SYS_RENAMEAT2
	sysGetrandom     = syscall.SYS_GETRANDOM
	sysExecveat      = syscall.SYS_EXECVEAT
	sysCopyFileRange = 285
	sysPreadv2       = 286
	sysPwritev2      = 287
	sysPkeyMprotect  = 288
	sysStatx         = 291
)

// modernize has nothing to do, because this processor never had the old calls.
func (c *Call) modernize() {}
