// Describes files, folders, and the disk, without anything that depends on the real machine.

package files

import (
	"cmp"
	"encoding/binary"
	"hash/crc32"
	"maps"
	"slices"
	"syscall"
)

const (
	blockSize = 4096
	year2000  = 946684800 // in Unix seconds; the clocks of all servers begin there
)

func (n *inode) stat(out *syscall.Stat_t) {
	when := syscall.NsecToTimespec(n.modified)
	if n.modified == 0 {
		when.Sec = year2000
	}
	*out = syscall.Stat_t{Dev: 1, Ino: n.number, Mode: syscall.S_IFREG | 0o600, Size: n.size,
		Blksize: blockSize, Atim: when, Mtim: when, Ctim: when}
	if n.isFolder() {
		out.Mode, out.Size = syscall.S_IFDIR|0o700, blockSize
	}
	out.Blocks = (out.Size + blockSize - 1) / blockSize * (blockSize / 512)
	setCount(&out.Nlink, n.links)
}

// setCount sets a field of Stat_t whose width depends on the processor.
func setCount[T uint32 | uint64](field *T, count int) { *field = T(count) }

func (d *Disk) statPath(c Call, target resolvedPath) (uintptr, errno) {
	target.node.stat((*syscall.Stat_t)(c.Pointer(2)))
	return 0, 0
}

// statDisk describes 1 TiB of ext4, which is either empty or full.
func (d *Disk) statDisk(out *syscall.Statfs_t) {
	const ext4, blocks = 0xef53, 1 << 40 / blockSize
	*out = syscall.Statfs_t{Type: ext4, Bsize: blockSize, Frsize: blockSize, Namelen: 255,
		Blocks: blocks, Files: blocks, Ffree: blocks}
	if !d.isFull() {
		out.Bfree, out.Bavail = blocks, blocks
	}
}

func (d *Disk) statDiskAt(c Call, _ resolvedPath) (uintptr, errno) {
	d.statDisk((*syscall.Statfs_t)(c.Pointer(1)))
	return 0, 0
}

// listing returns a folder's names in the order of their hashes, as ext4 does. Alphabetical order
// would hide the bug of a store that forgets to sort its segments.
func (n *inode) listing() []string {
	hash := func(name string) uint32 { return crc32.ChecksumIEEE([]byte(name)) }
	return slices.SortedFunc(maps.Keys(n.names), func(a, b string) int {
		return cmp.Or(cmp.Compare(hash(a), hash(b)), cmp.Compare(a, b))
	})
}

// list answers getdents64. It leaves out "." and "..", as POSIX allows.
func (f *openFile) list(room []byte) (uintptr, errno) {
	if !f.node.isFolder() {
		return 0, syscall.ENOTDIR
	} else if f.position == 0 {
		f.listing = f.node.listing()
	}
	used := 0
	for ; f.position < int64(len(f.listing)); f.position++ {
		name := f.listing[f.position]
		node := f.node.names[name]
		if node == nil { // it was removed meanwhile
			continue
		}
		entry := node.direntOf(name, f.position+1)
		if len(entry) > len(room) && used == 0 {
			return 0, syscall.EINVAL
		} else if len(entry) > len(room)-used {
			break
		}
		used += copy(room[used:], entry)
	}
	return uintptr(used), 0
}

// direntOf returns a struct linux_dirent64.
func (n *inode) direntOf(name string, next int64) []byte {
	const typeAt, nameAt = 18, 19
	entry := make([]byte, (nameAt+len(name)+8)&^7)
	binary.LittleEndian.PutUint64(entry, n.number)
	binary.LittleEndian.PutUint64(entry[8:], uint64(next))
	binary.LittleEndian.PutUint16(entry[16:], uint16(len(entry)))
	if entry[typeAt] = syscall.DT_REG; n.isFolder() {
		entry[typeAt] = syscall.DT_DIR
	}
	copy(entry[nameAt:], name)
	return entry
}
