// Notices the calls that would change a file of the real machine.

package files

import (
	"fmt"
	"os"
	"path"
	"strings"
	"syscall"
)

const changingFlags = syscall.O_ACCMODE | syscall.O_CREAT | syscall.O_TRUNC

// ChangeOf returns the name of a call and the real file that it would change, or "" twice.
func ChangeOf(c Call) (call, file string) {
	c.modernize()
	if kind, ok := pathCalls[c.Number]; ok {
		if file = c.shownPath(kind.path); kind.wouldChange(&c, file) {
			return kind.name, file
		}
		return "", ""
	}
	// The program may have opened a file before its servers started.
	descriptor := c.Integer(0)
	switch c.Number {
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV,
		sysPwritev2:
		call = "write"
	case syscall.SYS_FTRUNCATE, syscall.SYS_FALLOCATE:
		call = "resize"
	case syscall.SYS_FCHMOD, syscall.SYS_FCHOWN, syscall.SYS_FSETXATTR, syscall.SYS_FREMOVEXATTR:
		call = "change of attributes"
	case syscall.SYS_MMAP:
		if c.mapsForWriting() {
			call, descriptor = "mmap", c.Integer(4)
		}
	}
	var status syscall.Stat_t
	if call == "" || descriptor <= syscall.Stderr || syscall.Fstat(descriptor, &status) != nil ||
		!isStorage(&status) {
		return "", ""
	}
	return call, pathOf(descriptor)
}

func (kind pathCall) wouldChange(c *Call, file string) bool {
	var status syscall.Stat_t
	switch {
	case kind.effect == opens:
		return c.Integer(2)&changingFlags != 0 &&
			(syscall.Stat(file, &status) != nil || isStorage(&status))
	case c.Number == syscall.SYS_MKDIRAT:
		return syscall.Lstat(file, &status) != nil
	case c.Number == syscall.SYS_UNLINKAT:
		return syscall.Lstat(file, &status) != syscall.ENOENT
	}
	return kind.effect != reads
}

// isStorage returns false for /dev/null, terminals, pipes, sockets, and the program's own output.
func isStorage(status *syscall.Stat_t) bool {
	switch status.Mode & syscall.S_IFMT {
	case syscall.S_IFREG, syscall.S_IFDIR, syscall.S_IFBLK:
		var output syscall.Stat_t
		return syscall.Fstat(syscall.Stderr, &output) != nil ||
			output.Dev != status.Dev || output.Ino != status.Ino
	}
	return false
}

// answerOutside lets a server with a simulated disk read the real machine, but not change it.
func (d *Disk) answerOutside(c *Call) (uintptr, errno) {
	if call, file := ChangeOf(*c); call != "" {
		return 0, d.deny(call, file)
	}
	switch c.Number {
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC, sysSyncfs:
		// Some stores sync all folders up to "/". That would wait for the real disk.
		var status syscall.Stat_t
		err, _ := syscall.Fstat(c.Integer(0), &status).(errno)
		return 0, err
	case syscall.SYS_FLOCK:
		// A lock on a real file could be held by another server, even a crashed one.
		if c.Integer(0) < lowestDescriptor {
			return 0, d.deny("flock", pathOf(c.Integer(0)))
		}
	}
	result, err := c.Pass()
	if d.IsWhole && err == 0 {
		d.hideRealDisk(c)
	}
	return result, err
}

// hideRealDisk overwrites the part of a call's result that changes between two runs.
func (d *Disk) hideRealDisk(c *Call) {
	switch c.Number {
	case syscall.SYS_STATFS, syscall.SYS_FSTATFS:
		d.statDisk((*syscall.Statfs_t)(c.Pointer(1)))
	case syscall.SYS_FSTAT:
		hideTimes((*syscall.Stat_t)(c.Pointer(1)))
	case sysFstatat:
		hideTimes((*syscall.Stat_t)(c.Pointer(2)))
	}
}

func hideTimes(status *syscall.Stat_t) {
	when := syscall.Timespec{Sec: year2000}
	status.Atim, status.Mtim, status.Ctim = when, when, when
}

// deny returns EROFS for a change outside of the simulated disk. It warns only of the first three
// files, because a store may try a new name each time.
func (d *Disk) deny(call, file string) errno {
	const mostWarnings = 3
	if !d.denied[file] && len(d.denied) < mostWarnings {
		d.denied[file] = true
		d.harness.Warn(fmt.Sprintf("%s of %q got EROFS in %s, because it is outside of the "+
			"simulated disk; keep all files in sim.Folder", call, file, d.server.Place()))
	}
	return syscall.EROFS
}

// shownPath returns the path in argument i for a message. It makes the path absolute if that is
// relative to a descriptor.
func (c *Call) shownPath(i int) string {
	if c.folderOf(i) == workingFolder {
		return c.text(i)
	}
	return absolute(c.folderOf(i), c.text(i))
}

func absolute(folder int, name string) string {
	if path.IsAbs(name) {
		return name
	}
	return strings.TrimSuffix(pathOf(folder), "/") + "/" + name
}

// pathOf returns the path of the file behind a real descriptor.
func pathOf(descriptor int) string {
	link := fmt.Sprint("/proc/self/fd/", descriptor)
	if descriptor == workingFolder {
		link = "/proc/self/cwd"
	}
	if target, err := os.Readlink(link); err == nil {
		return target
	}
	return link
}
