// The descriptors of a server, and the locks that they hold.

package files

import (
	"fmt"
	"io"
	"syscall"
)

// lowestDescriptor is far above those of the kernel, and unlikely as any other argument of a call.
const lowestDescriptor = 0x57574431

// An openFile is the result of one open. Duplicates of a descriptor share it.
type openFile struct {
	node     *inode
	path     string // the file's path when it was opened, for error messages
	flags    int
	position int64
	users    int      // the number of descriptors that refer to it
	listing  []string // for a folder: its entries when reading began at position 0
}

func (f *openFile) canRead() bool { return f.flags&syscall.O_ACCMODE != syscall.O_WRONLY }

func (f *openFile) canWrite() bool { return f.flags&syscall.O_ACCMODE != syscall.O_RDONLY }

// fileOf returns the file behind a descriptor, or nil if that isn't open on this disk.
func (d *Disk) fileOf(descriptor uintptr) *openFile {
	if i := descriptor - d.firstDescriptor; i < uintptr(len(d.descriptors)) {
		return d.descriptors[i]
	}
	return nil
}

// newDescriptor gives the file the lowest free descriptor, as Linux does. So a store that closes a
// descriptor twice may close another file, as it would there.
func (d *Disk) newDescriptor(file *openFile) uintptr {
	descriptor := d.firstDescriptor
	for d.fileOf(descriptor) != nil {
		descriptor++
	}
	if int(descriptor-d.firstDescriptor) == len(d.descriptors) {
		d.descriptors = append(d.descriptors, nil)
	}
	d.assign(descriptor, file)
	return descriptor
}

func (d *Disk) replaceDescriptor(descriptor uintptr, file *openFile) (uintptr, errno) {
	if old := d.fileOf(descriptor); old == nil {
		return d.refuseOn("dup2 to a descriptor that isn't open on this disk", file.path)
	} else if old != file {
		d.close(descriptor)
		d.assign(descriptor, file)
	}
	return descriptor, 0
}

func (d *Disk) assign(descriptor uintptr, file *openFile) {
	d.descriptors[descriptor-d.firstDescriptor] = file
	file.users++
	file.node.users++
}

func (d *Disk) close(descriptor uintptr) {
	file := d.fileOf(descriptor)
	d.descriptors[descriptor-d.firstDescriptor] = nil
	if file.users--; file.users == 0 {
		file.node.flock.release(file)
		file.node.ofdLock.release(file)
	}
	file.node.release()
}

func (n *inode) release() {
	if n.users--; n.users == 0 && !n.isFolder() {
		syscall.Close(n.real)
	}
}

func (f *openFile) seek(offset int64, whence int) (uintptr, errno) {
	const seekData, seekHole = 3, 4
	switch whence {
	case io.SeekStart:
	case io.SeekCurrent:
		offset += f.position
	case io.SeekEnd:
		offset += f.node.size
	case seekData, seekHole: // a file system may say that its files have no holes
		if offset >= f.node.size {
			return 0, syscall.ENXIO
		} else if whence == seekHole {
			offset = f.node.size
		}
	default:
		return 0, syscall.EINVAL
	}
	if offset < 0 {
		return 0, syscall.EINVAL
	}
	f.position = offset
	return uintptr(offset), 0
}

const setOFDLock, awaitOFDLock = 37, 38 // F_OFD_SETLK, F_OFD_SETLKW

// control answers fcntl.
func (d *Disk) control(c *Call, file *openFile) (uintptr, errno) {
	switch command := c.Integer(1); command {
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return d.newDescriptor(file), 0
	case syscall.F_GETFD:
		return syscall.FD_CLOEXEC, 0
	case syscall.F_SETFD:
	case syscall.F_GETFL:
		const onlyForOpen = syscall.O_CREAT | syscall.O_EXCL | syscall.O_TRUNC | syscall.O_CLOEXEC
		return uintptr(file.flags &^ onlyForOpen), 0
	case syscall.F_SETFL:
		const changeable = syscall.O_APPEND | syscall.O_NONBLOCK | syscall.O_DIRECT
		file.flags = file.flags&^changeable | c.Integer(2)&changeable
	case syscall.F_SETLK, syscall.F_SETLKW: // these locks only exclude other processes
	case syscall.F_GETLK:
		(*syscall.Flock_t)(c.Pointer(2)).Type = syscall.F_UNLCK
	case setOFDLock, awaitOFDLock:
		wanted := (*syscall.Flock_t)(c.Pointer(2))
		if wanted.Start != 0 || wanted.Len != 0 {
			return d.refuseOn("F_OFD_SETLK for a range", file.path)
		}
		operation := map[int16]int{syscall.F_RDLCK: syscall.LOCK_SH,
			syscall.F_WRLCK: syscall.LOCK_EX, syscall.F_UNLCK: syscall.LOCK_UN}[wanted.Type]
		if command == setOFDLock {
			operation |= syscall.LOCK_NB
		}
		return 0, file.node.ofdLock.change(file, operation)
	default:
		return d.refuseOn(fmt.Sprint("fcntl ", command), file.path)
	}
	return 0, 0
}

// A lock simulates flock, or an OFD lock on a whole file. A real lock can't be used, because
// waiting for it would stop all servers.
type lock struct {
	holders     map[*openFile]bool
	isExclusive bool
	released    chan struct{} // closed when the last holder leaves
}

// change performs an operation of flock, such as LOCK_EX. A wait blocks only the calling goroutine.
func (l *lock) change(file *openFile, operation int) errno {
	kind := operation &^ syscall.LOCK_NB
	if kind != syscall.LOCK_SH && kind != syscall.LOCK_EX && kind != syscall.LOCK_UN {
		return syscall.EINVAL
	}
	if l.release(file); kind == syscall.LOCK_UN {
		return 0
	}
	for len(l.holders) > 0 && (l.isExclusive || kind == syscall.LOCK_EX) {
		if operation&syscall.LOCK_NB != 0 {
			return syscall.EWOULDBLOCK
		}
		<-l.released
	}
	if file.users == 0 { // it was closed meanwhile, which gives the lock back
		return 0
	} else if len(l.holders) == 0 {
		*l = lock{map[*openFile]bool{}, kind == syscall.LOCK_EX, make(chan struct{})}
	}
	l.holders[file] = true
	return 0
}

func (l *lock) release(file *openFile) {
	if l.holders[file] {
		if delete(l.holders, file); len(l.holders) == 0 {
			close(l.released)
		}
	}
}
