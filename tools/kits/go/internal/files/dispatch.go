// Finds out what a system call is about, and passes it to its handler.

package files

import (
	"fmt"
	"syscall"

	"whitewater/ww"
)

// These calls have the same number on all processors.
const (
	sysIOUringSetup = 425
	sysIOUringEnter = 426
	sysClone3       = 435
	sysCloseRange   = 436
	sysOpenat2      = 437
	sysFaccessat2   = 439
	sysFchmodat2    = 452
)

// forbidden names the calls that end the run, because they could change files without this package
// noticing.
var forbidden = map[uintptr]string{
	sysIOUringSetup: "io_uring", sysIOUringEnter: "io_uring",
	syscall.SYS_IO_SETUP: "io_setup (AIO)", syscall.SYS_IO_SUBMIT: "io_submit (AIO)",
	syscall.SYS_CLONE: "clone", sysClone3: "clone3",
	syscall.SYS_EXECVE: "execve", sysExecveat: "execveat",
	syscall.SYS_FCHDIR: "fchdir", syscall.SYS_CHROOT: "chroot", syscall.SYS_MOUNT: "mount",
	sysCloseRange: "close_range",
}

// RealWaits names the calls that end the run, even without files, because they wait in real time.
var RealWaits = map[uintptr]string{syscall.SYS_PSELECT6: "select", syscall.SYS_PPOLL: "poll"}

// A pathEffect says whether a call changes the file that it names.
type pathEffect int

const (
	reads pathEffect = iota
	changes
	opens // changes the file or not, depending on the flags of open
)

// A pathCall is a call that names a file by its path.
type pathCall struct {
	name string
	// the index of the path argument. Unless that is 0, the argument before it is the descriptor of
	// the folder at which a relative path begins.
	path   int
	effect pathEffect
	handle func(*Disk, Call, resolvedPath) (uintptr, errno) // nil: the call ends the run
}

var pathCalls = map[uintptr]pathCall{
	syscall.SYS_OPENAT:       {"open", 1, opens, (*Disk).open},
	syscall.SYS_MKDIRAT:      {"mkdir", 1, changes, (*Disk).makeFolder},
	syscall.SYS_UNLINKAT:     {"unlink", 1, changes, (*Disk).unlink},
	syscall.SYS_RENAMEAT:     {"rename", 1, changes, (*Disk).rename},
	sysRenameat2:             {"rename", 1, changes, (*Disk).rename},
	syscall.SYS_LINKAT:       {"link", 1, changes, (*Disk).link},
	syscall.SYS_TRUNCATE:     {"truncate", 0, changes, (*Disk).truncatePath},
	sysFstatat:               {"stat", 1, reads, (*Disk).statPath},
	syscall.SYS_STATFS:       {"statfs", 0, reads, (*Disk).statDiskAt},
	syscall.SYS_READLINKAT:   {"readlink", 1, reads, answers(syscall.EINVAL)},
	sysStatx:                 {"statx", 1, reads, answers(syscall.ENOSYS)},
	syscall.SYS_GETXATTR:     {"getxattr", 0, reads, answers(syscall.ENOTSUP)},
	syscall.SYS_FACCESSAT:    {"access", 1, reads, exists},
	sysFaccessat2:            {"access", 1, reads, exists},
	syscall.SYS_FCHMODAT:     {"chmod", 1, changes, exists},
	sysFchmodat2:             {"chmod", 1, changes, exists},
	syscall.SYS_FCHOWNAT:     {"chown", 1, changes, exists},
	syscall.SYS_UTIMENSAT:    {"utimensat", 1, changes, exists},
	syscall.SYS_SYMLINKAT:    {"symlink", 2, changes, nil},
	syscall.SYS_MKNODAT:      {"mknod", 1, changes, nil},
	syscall.SYS_SETXATTR:     {"setxattr", 0, changes, nil},
	syscall.SYS_LSETXATTR:    {"lsetxattr", 0, changes, nil},
	syscall.SYS_REMOVEXATTR:  {"removexattr", 0, changes, nil},
	syscall.SYS_LREMOVEXATTR: {"lremovexattr", 0, changes, nil},
}

// exists handles the calls about permissions, owners, and times, which the disk doesn't keep.
var exists = answers(0)

// answers returns a handler that has the same result for each file that exists.
func answers(err errno) func(*Disk, Call, resolvedPath) (uintptr, errno) {
	return func(_ *Disk, _ Call, target resolvedPath) (uintptr, errno) {
		if target.node == nil {
			return 0, syscall.ENOENT
		}
		return 0, err
	}
}

// Answer takes the place of the kernel for any call of the server.
func (d *Disk) Answer(c Call) (uintptr, syscall.Errno) {
	c.modernize()
	if file := d.fileOf(c.word(0)); file != nil {
		if result, err := d.answerForFile(&c, file); err != unknownCall {
			return result, err
		}
	}
	if kind, ok := pathCalls[c.Number]; ok {
		return d.answerForPath(c, kind)
	} else if name, ok := forbidden[c.Number]; ok {
		d.Refuse(name)
	}
	switch c.Number {
	case sysCopyFileRange, syscall.SYS_SENDFILE, sysOpenat2:
		return 0, syscall.ENOSYS // callers fall back on read, write, and openat
	case syscall.SYS_SPLICE:
		return 0, syscall.EINVAL // callers of splice fall back on read and write
	case syscall.SYS_CHDIR: // refused, because all servers in this process would change folder
		return d.refuseOn("chdir", c.text(0))
	case syscall.SYS_SYNC:
		_ = d.syncAll() // sync has no result
		return 0, 0
	case syscall.SYS_MMAP:
		if file := d.fileOf(c.word(4)); file != nil {
			return d.mapFile(c, file)
		}
	case syscall.SYS_MUNMAP, syscall.SYS_MREMAP, syscall.SYS_MPROTECT, sysPkeyMprotect,
		syscall.SYS_MADVISE, syscall.SYS_MSYNC:
		return d.answerForMemory(&c)
	}
	for i := range c.Arguments {
		if file := d.fileOf(c.word(i)); file != nil {
			return d.refuseOn(fmt.Sprint("system call ", c.Number), file.path)
		}
	}
	return d.answerOutside(&c)
}

// unknownCall is the error with which a handler says that a call isn't its business.
const unknownCall = ^errno(0)

// answerForFile handles a call whose first argument is a descriptor, or returns unknownCall.
func (d *Disk) answerForFile(c *Call, file *openFile) (uintptr, errno) {
	switch c.Number {
	case syscall.SYS_WRITE:
		return d.write(file, c.Buffer(1), &file.position, file.flags)
	case syscall.SYS_PWRITE64:
		position := c.offset(3)
		return d.write(file, c.Buffer(1), &position, file.flags)
	case syscall.SYS_READ:
		return d.read(file, c.Buffer(1), &file.position)
	case syscall.SYS_PREAD64:
		position := c.offset(3)
		return d.read(file, c.Buffer(1), &position)
	case syscall.SYS_WRITEV, syscall.SYS_PWRITEV, sysPwritev2:
		return d.writeVectors(c, file)
	case syscall.SYS_READV, syscall.SYS_PREADV, sysPreadv2:
		return d.readVectors(c, file)
	case syscall.SYS_LSEEK:
		return file.seek(c.offset(1), c.Integer(2))
	case syscall.SYS_FTRUNCATE:
		return 0, d.truncate(file, c.offset(1))
	case syscall.SYS_FALLOCATE:
		return d.allocate(c, file)
	case syscall.SYS_FSYNC:
		return 0, d.sync(file.node, ww.Sync)
	case syscall.SYS_FDATASYNC:
		return 0, d.sync(file.node, ww.SyncData)
	case sysSyncfs:
		return 0, d.syncAll()
	case syscall.SYS_FSTAT:
		file.node.stat((*syscall.Stat_t)(c.Pointer(1)))
	case syscall.SYS_FSTATFS:
		d.statDisk((*syscall.Statfs_t)(c.Pointer(1)))
	case syscall.SYS_GETDENTS64:
		return file.list(c.Buffer(1))
	case syscall.SYS_CLOSE:
		d.close(c.word(0))
	case syscall.SYS_DUP:
		return d.newDescriptor(file), 0
	case syscall.SYS_DUP3:
		if c.word(0) == c.word(1) {
			return 0, syscall.EINVAL
		}
		return d.replaceDescriptor(c.word(1), file)
	case syscall.SYS_FCNTL:
		return d.control(c, file)
	case syscall.SYS_FLOCK:
		return 0, file.node.flock.change(file, c.Integer(1))
	case syscall.SYS_IOCTL: // callers fall back, as on a file system without that feature
		return 0, syscall.ENOTTY
	case syscall.SYS_SYNC_FILE_RANGE: // ignored, because it promises no durability
	case syscall.SYS_FADVISE64, syscall.SYS_READAHEAD, syscall.SYS_FCHMOD, syscall.SYS_FCHOWN:
	default:
		return 0, unknownCall
	}
	return 0, 0
}

func (d *Disk) answerForPath(c Call, kind pathCall) (uintptr, errno) {
	target, err := d.resolve(&c, kind.path)
	switch {
	case err != 0:
		return 0, err
	case target.isOutside():
		return d.answerOutside(&c)
	case kind.handle == nil:
		return d.refuseOn(kind.name, Folder+target.path())
	case kind.effect == reads && target.node == nil:
		return 0, syscall.ENOENT
	}
	return kind.handle(d, c, target)
}
