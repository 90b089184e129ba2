// Maps files into memory. Shared writable mappings are refused, because their writes can't be seen.

package files

import (
	"syscall"

	"whitewater/ww"
)

type mapping struct {
	begin, end uintptr
	file       *openFile
	isShared   bool
}

// endOfPages returns the end of the last page that a range touches.
func endOfPages(begin, size uintptr) uintptr {
	page := uintptr(syscall.Getpagesize())
	return (begin + size + page - 1) &^ (page - 1)
}

// mapsForWriting returns true for an mmap through which a file can change.
func (c *Call) mapsForWriting() bool {
	return c.word(2)&syscall.PROT_WRITE != 0 &&
		c.word(3)&(syscall.MAP_SHARED|syscall.MAP_ANONYMOUS) == syscall.MAP_SHARED
}

// mapFile answers mmap by mapping the real file. It remembers the range, so that answerForMemory
// can tell which file a later call, such as msync, is about.
func (d *Disk) mapFile(c Call, file *openFile) (uintptr, errno) {
	switch {
	case file.node.isFolder():
		return 0, syscall.ENODEV
	case !file.canRead():
		return 0, syscall.EACCES
	case c.mapsForWriting():
		return d.refuseOn("a writable shared mmap", file.path)
	}
	c.Arguments[4] = number(file.node.real)
	// Drop MAP_POPULATE, which only reads ahead. For etcd, it would fill 16 MB of holes at each
	// start.
	c.Arguments[3] = number(c.Integer(3) &^ syscall.MAP_POPULATE)
	begin, err := c.Pass()
	if err == 0 {
		isShared := c.word(3)&syscall.MAP_SHARED != 0
		d.remember(mapping{begin, endOfPages(begin, c.word(1)), file, isShared})
	}
	return begin, d.check(err)
}

// answerForMemory handles a call whose first arguments are an address and a size, such as munmap.
// For a shared mapping of a file, it refuses the calls that could change the file unseen, and turns
// msync into a simulated sync. The kernel performs all others.
func (d *Disk) answerForMemory(c *Call) (uintptr, errno) {
	begin, end := c.word(0), endOfPages(c.word(0), c.word(1))
	var old mapping
	for _, region := range d.mappings {
		if region.begin < end && begin < region.end && !old.isShared {
			old = region
		}
	}
	protects := c.Number == syscall.SYS_MPROTECT || c.Number == sysPkeyMprotect
	switch how := c.Integer(2); {
	case !old.isShared:
	case protects && how&syscall.PROT_WRITE != 0:
		return d.refuseOn("mprotect with PROT_WRITE", old.file.path)
	case c.Number == syscall.SYS_MADVISE && how == syscall.MADV_REMOVE:
		return d.refuseOn("madvise with MADV_REMOVE", old.file.path)
	case c.Number == syscall.SYS_MSYNC && how&syscall.MS_SYNC != 0 && old.file.canWrite():
		return 0, d.sync(old.file.node, ww.SyncData)
	}
	result, err := c.Pass()
	if err == 0 && c.Number == syscall.SYS_MUNMAP {
		d.forget(begin, end)
	} else if err == 0 && c.Number == syscall.SYS_MREMAP && old.file != nil {
		d.forget(begin, end)
		d.remember(mapping{result, endOfPages(result, c.word(2)), old.file, old.isShared})
	}
	return result, err
}

func (d *Disk) remember(region mapping) {
	d.forget(region.begin, region.end) // MAP_FIXED replaces what was there
	d.mappings = append(d.mappings, region)
}

// forget removes an address range from the recorded mappings, and splits those that it cuts.
func (d *Disk) forget(begin, end uintptr) {
	var kept []mapping
	for _, region := range d.mappings {
		if region.end <= begin || end <= region.begin {
			kept = append(kept, region)
			continue
		}
		if region.begin < begin {
			kept = append(kept, mapping{region.begin, begin, region.file, region.isShared})
		}
		if end < region.end {
			kept = append(kept, mapping{end, region.end, region.file, region.isShared})
		}
	}
	d.mappings = kept
}
