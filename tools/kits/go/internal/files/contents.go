// The calls that read, write, and resize a file.

//go:build go1.27

package files

import (
	"fmt"
	"syscall"
	"unsafe"

	"whitewater/ww"
)

// write writes data at *position, and advances that. The flags are those of open.
func (d *Disk) write(file *openFile, data []byte, position *int64, flags int) (uintptr, errno) {
	node, offset := file.node, *position
	switch {
	case offset < 0:
		return 0, syscall.EINVAL
	case !file.canWrite():
		return 0, syscall.EBADF
	case len(data) == 0:
		return 0, 0
	case flags&syscall.O_APPEND != 0: // on Linux, even for pwrite
		offset = node.size
	}
	change := ww.FileChange{Kind: ww.Write, File: node.number, Offset: uint64(offset), Data: data}
	room := d.roomFor(node, offset, len(data))
	if d.fails(change, ww.WritesFail, ww.WriteFailsOnce) {
		return 0, syscall.EIO
	} else if room <= 0 && d.fails(change, ww.DiskIsFull) {
		return 0, syscall.ENOSPC
	} else if room < int64(len(data)) && d.isFull() {
		data = data[:room] // the write is short, and the one for the rest gets the error
	}
	count, err := d.transfer(syscall.SYS_PWRITE64, node, data, offset)
	if err != 0 {
		return 0, err
	}
	*position = offset + int64(count)
	node.size = max(node.size, *position)
	change.Data = data[:count]
	d.report(change, node)
	if flags&syscall.O_SYNC == syscall.O_SYNC {
		err = d.sync(node, ww.Sync)
	} else if flags&syscall.O_DSYNC != 0 {
		err = d.sync(node, ww.SyncData)
	}
	if err != 0 {
		*position = offset // a failed sync leaves the position, as on Linux, but the data stays
	}
	return count, err
}

// roomFor returns how many bytes from offset on would fit if the disk is full. The first write that
// makes a file grow on a full disk gets half of its new bytes, so it leaves a torn record.
func (d *Disk) roomFor(node *inode, offset int64, size int) int64 {
	room := node.size - offset
	if !d.isFull() {
		d.hasFilledUp = false
	} else if !d.hasFilledUp && 0 <= room && room < int64(size) {
		d.hasFilledUp = true
		room += (int64(size) - room) / 2
	}
	return room
}

// read fills data from *position on, and advances that.
func (d *Disk) read(file *openFile, data []byte, position *int64) (uintptr, errno) {
	node := file.node
	switch {
	case *position < 0:
		return 0, syscall.EINVAL
	case !file.canRead():
		return 0, syscall.EBADF
	case node.isFolder():
		return 0, syscall.EISDIR
	case len(data) == 0 || *position >= node.size: // this needs no disk, so it can't fail
		return 0, 0
	case d.failsToRead(node, *position):
		return 0, syscall.EIO
	}
	count, err := d.transfer(syscall.SYS_PREAD64, node, data, *position)
	*position += int64(count)
	return count, err
}

// transfer calls pread or pwrite on the real file. It uses RawSyscall, because telling Go's
// scheduler of the call would take longer than the call itself does on tmpfs.
func (d *Disk) transfer(call uintptr, node *inode, data []byte, offset int64) (uintptr, errno) {
	count, _, err := syscall.RawSyscall6(call, uintptr(node.real),
		uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), uintptr(offset), 0, 0)
	if err != 0 {
		return 0, d.check(err)
	}
	return count, 0
}

// writeVectors answers writev and its variants. It joins the vectors into one write, so that
// Whitewater sees one change.
func (d *Disk) writeVectors(c *Call, file *openFile) (uintptr, errno) {
	var data []byte
	for _, vector := range c.vectors(1) {
		data = append(data, unsafe.Slice(vector.Base, vector.Len)...)
	}
	flags := file.flags
	if c.Number == sysPwritev2 {
		// The flags of open that match RWF_HIPRI, RWF_DSYNC, RWF_SYNC, RWF_NOWAIT, and RWF_APPEND
		meanings := [...]int{0, syscall.O_DSYNC, syscall.O_SYNC, 0, syscall.O_APPEND}
		if c.Integer(5)>>len(meanings) != 0 {
			return 0, syscall.EOPNOTSUPP
		}
		for bit, meaning := range meanings {
			if c.Integer(5)&(1<<bit) != 0 {
				flags |= meaning
			}
		}
	}
	return d.write(file, data, file.positionForVectors(c), flags)
}

func (d *Disk) readVectors(c *Call, file *openFile) (total uintptr, _ errno) {
	position := file.positionForVectors(c)
	for _, vector := range c.vectors(1) {
		count, err := d.read(file, unsafe.Slice(vector.Base, vector.Len), position)
		if err != 0 {
			return 0, err
		}
		total += count
	}
	return total, 0
}

func (f *openFile) positionForVectors(c *Call) *int64 {
	offset := c.offset(3)
	if c.Number == syscall.SYS_READV || c.Number == syscall.SYS_WRITEV ||
		offset == -1 && (c.Number == sysPreadv2 || c.Number == sysPwritev2) {
		return &f.position
	}
	return &offset
}

func (d *Disk) truncate(file *openFile, size int64) errno {
	if !file.canWrite() {
		return syscall.EINVAL
	}
	return d.resize(file.node, size)
}

func (d *Disk) truncatePath(c Call, target resolvedPath) (uintptr, errno) {
	descriptor, err := d.openAt(target, syscall.O_WRONLY)
	if err == 0 {
		err = d.resize(target.node, c.offset(1))
		d.close(descriptor)
	}
	return 0, err
}

// allocate answers fallocate. It only sets the size, because tmpfs would really allocate and clear
// that much memory.
func (d *Disk) allocate(c *Call, file *openFile) (uintptr, errno) {
	const keepsSize = 1 // FALLOC_FL_KEEP_SIZE
	mode, end := c.Integer(1), c.offset(2)+c.offset(3)
	switch {
	case c.offset(2) < 0 || c.offset(3) <= 0:
		return 0, syscall.EINVAL
	case !file.canWrite():
		return 0, syscall.EBADF
	case mode&^keepsSize != 0:
		return d.refuseOn(fmt.Sprintf("fallocate with mode %#x", mode), file.path)
	case end <= file.node.size, mode == keepsSize && !d.isFull():
		return 0, 0
	}
	return 0, d.resize(file.node, end)
}

// resize sets the size of a file, and reports the change. REQUIRES: the file is open.
func (d *Disk) resize(node *inode, size int64) errno {
	change := ww.FileChange{Kind: ww.Resize, File: node.number, Offset: uint64(size)}
	if size == node.size {
		return 0
	} else if size > node.size && d.fails(change, ww.DiskIsFull) {
		return syscall.ENOSPC
	}
	err := d.check(syscall.Ftruncate(node.real, size))
	if err == 0 {
		node.size = size
		d.report(change, node)
	}
	return err
}
