// Package files answers the file calls of a server, and reports each change to Whitewater.
//
// The server sees a path that doesn't exist, and descriptors that the kernel doesn't know. So a
// call that goes around this package fails, and the finalizer of an os.File can close nothing.
//
// Contents and names go to a real folder, which Whitewater builds, checks, and removes. Positions,
// locks, listings, and the results of stat come from memory, so they are the same in each run.
package files

import (
	"fmt"
	"os"
	"path"
	"syscall"
	"time"

	"whitewater/ww"
)

// Folder is the path at which a server sees its disk.
const Folder = "/whitewater-disk"

// Server is the owner of a Disk.
type Server interface {
	// HasStarted returns true if one goroutine may wait for the disk while the others go on.
	HasStarted() bool
	// Place names the code that has made the current call.
	Place() string
	// End stops all goroutines, and doesn't return.
	End()
}

// Disk holds the files of one start of one server.
type Disk struct {
	IsFaultless bool // no fault is injected while this is set
	IsWhole     bool // the server runs under package whole, with Folder as its working directory

	harness  *ww.Harness
	server   Server
	real     string // the path of the real folder
	root     *inode
	nextFile uint64

	firstDescriptor uintptr
	descriptors     []*openFile // from firstDescriptor on; nil for a free one
	mappings        []mapping
	syncs           []pendingSync
	lastSync        uint64 // the ID of the latest sync
	// The paths outside of the simulated disk that we have warned about.
	denied map[string]bool

	hasFailed   bool // an injected fault has hit some call
	hasFilledUp bool // a short write has happened since the disk became full
	countdowns  []countdown
}

// Open takes over the folder that Whitewater has built for a start.
func Open(harness *ww.Harness, from *ww.Start, server Server) (*Disk, error) {
	d := &Disk{harness: harness, server: server, real: from.Folder, nextFile: from.NextFile,
		denied: map[string]bool{},
		root:   &inode{number: ww.RootFolder, links: 1, names: map[string]*inode{}}}
	// Each start has its own range of descriptors. If n1 keeps an os.File in a package variable and
	// n2 uses it, that must fail, and not reach one of n2's files.
	d.firstDescriptor = lowestDescriptor + uintptr(from.ID%64*64+from.Incarnation%64)<<16
	folders, byNumber := map[string]*inode{".": d.root}, map[uint64]*inode{}
	for _, file := range from.Files {
		if byNumber[file.Number] == nil {
			info, err := os.Lstat(d.real + "/" + file.Path)
			if err != nil {
				return d, err
			}
			node := &inode{number: file.Number}
			byNumber[file.Number] = node
			if info.IsDir() {
				node.names, folders[file.Path] = map[string]*inode{}, node
			} else {
				node.size = info.Size()
			}
		}
		folders[path.Dir(file.Path)].add(path.Base(file.Path), byNumber[file.Number])
	}
	return d, nil
}

// Close frees the descriptors and mappings, as the end of a process does.
func (d *Disk) Close() {
	for _, file := range d.descriptors {
		if file != nil {
			file.node.release()
		}
	}
	for _, region := range d.mappings {
		syscall.RawSyscall(syscall.SYS_MUNMAP, region.begin, region.end-region.begin, 0)
	}
	d.descriptors, d.mappings = nil, nil
}

// Refuse ends the run because the simulated disk doesn't support a call. It doesn't return.
func (d *Disk) Refuse(call string) {
	d.harness.Unobservable(fmt.Sprintf("the simulated disk doesn't support %s, in %s",
		call, d.server.Place()))
	d.server.End()
}

// refuseOn is like Refuse, and names the file. It has results only so that a handler can write
// `return d.refuseOn(…)`.
func (d *Disk) refuseOn(call, file string) (uintptr, errno) {
	d.Refuse(fmt.Sprintf("%s on %q", call, file))
	return 0, syscall.ENOSYS
}

// check returns the error of a real call if the server has caused it. Trouble of the real machine,
// such as a full tmpfs, wouldn't repeat and isn't the library's fault, so it ends the run.
func (d *Disk) check(err error) errno {
	code, _ := err.(errno)
	switch code {
	case 0, syscall.EINVAL, syscall.EISDIR, syscall.ENOTDIR, syscall.ENOTEMPTY, syscall.EEXIST,
		syscall.ENAMETOOLONG, syscall.EFAULT:
	default:
		d.harness.Unobservable(fmt.Sprintf("the real folder %s can't be used (%v); "+
			"WHITEWATER_FILES can name another place for it", d.real, err))
		d.server.End()
	}
	return code
}

// report tells Whitewater of a change that has happened.
func (d *Disk) report(change ww.FileChange, modified ...*inode) {
	for _, node := range modified {
		node.modified = time.Now().UnixNano()
	}
	d.harness.ChangeFile(change)
}
