// The calls that create, remove, and move names.

package files

import (
	"syscall"

	"whitewater/ww"
)

func (d *Disk) open(c Call, target resolvedPath) (uintptr, errno) {
	if target.folder == nil && c.text(1) == "" {
		return 0, syscall.ENOENT
	}
	return d.openAt(target, c.Integer(2))
}

// openAt opens or creates the file or folder at a path, and returns a simulated descriptor. All
// descriptors of a file share one real descriptor, which the first of them opens.
func (d *Disk) openAt(target resolvedPath, flags int) (uintptr, errno) {
	const exclusive = syscall.O_CREAT | syscall.O_EXCL
	node, err := target.node, errno(0)
	switch {
	case flags&unnamedFile != 0:
		return d.refuseOn("open with O_TMPFILE", Folder+target.path())
	case node == nil && flags&syscall.O_CREAT == 0:
		err = syscall.ENOENT
	case node == nil && target.endsInSlash:
		err = syscall.EISDIR
	case node == nil:
		node, err = d.create(target, ww.CreateFile)
	case flags&exclusive == exclusive:
		err = syscall.EEXIST
	case node.isFolder() && flags&changingFlags != 0:
		err = syscall.EISDIR
	case !node.isFolder() && flags&syscall.O_DIRECTORY != 0:
		err = syscall.ENOTDIR
	}
	if err == 0 && node.users == 0 && !node.isFolder() {
		real, failure := syscall.Open(d.real+target.path(), syscall.O_RDWR|syscall.O_CLOEXEC, 0)
		node.real, err = real, d.check(failure)
	}
	if err != 0 {
		return 0, err
	}
	descriptor := d.newDescriptor(&openFile{node: node, flags: flags, path: Folder + target.path()})
	if flags&syscall.O_TRUNC != 0 {
		err = d.resize(node, 0)
	}
	return descriptor, err
}

func (d *Disk) makeFolder(_ Call, target resolvedPath) (uintptr, errno) {
	if target.node != nil {
		return 0, syscall.EEXIST
	}
	_, err := d.create(target, ww.CreateFolder)
	return 0, err
}

// create makes an empty file or folder, in the real folder and in the tree, and reports that.
// REQUIRES: nothing has that name yet.
func (d *Disk) create(target resolvedPath, kind ww.FileChangeKind) (node *inode, err errno) {
	change := ww.FileChange{Kind: kind, File: d.nextFile, Folder: target.folder.number,
		Name: target.name}
	if d.fails(change, ww.DiskIsFull) {
		return nil, syscall.ENOSPC
	}
	node = &inode{number: d.nextFile}
	if kind == ww.CreateFolder {
		node.names = map[string]*inode{}
		err = d.check(syscall.Mkdir(d.real+target.path(), 0o700))
	} else {
		err = d.check(createFile(d.real + target.path()))
	}
	if err == 0 {
		d.nextFile++
		target.folder.add(target.name, node)
		d.report(change, node, target.folder)
	}
	return node, err
}

func createFile(path string) error {
	descriptor, err := syscall.Open(path, syscall.O_CREAT|syscall.O_EXCL|syscall.O_CLOEXEC, 0o600)
	if err != nil {
		return err
	}
	return syscall.Close(descriptor)
}

// unlink removes the name of a file, or with AT_REMOVEDIR, an empty folder. The kernel's call on
// the real folder finds most errors, such as a folder that isn't empty.
func (d *Disk) unlink(c Call, target resolvedPath) (_ uintptr, err errno) {
	switch {
	case target.node == nil:
		err = syscall.ENOENT
	case c.Integer(2)&removesFolder == 0 && target.folder == nil:
		err = syscall.EISDIR
	case c.Integer(2)&removesFolder == 0:
		err = d.check(syscall.Unlink(d.real + target.path()))
	case target.folder == nil:
		err = syscall.EBUSY // the disk's root can't be removed, like any mount point
	default:
		err = d.check(syscall.Rmdir(d.real + target.path()))
	}
	if err == 0 {
		target.folder.remove(target.name)
		change := ww.FileChange{Kind: ww.Unlink, Folder: target.folder.number, Name: target.name}
		d.report(change, target.folder)
	}
	return 0, err
}

// target resolves the destination path of a rename or a link.
func (d *Disk) target(c *Call, from resolvedPath, call string) (resolvedPath, errno) {
	to, err := d.resolve(c, 3)
	switch {
	case err != 0:
	case from.node == nil:
		err = syscall.ENOENT
	case to.isOutside():
		err = d.deny(call, c.shownPath(3))
	case from.folder == nil || to.folder == nil:
		err = syscall.EBUSY
	case to.endsInSlash && !from.node.isFolder():
		err = syscall.ENOTDIR
	}
	return to, err
}

// rename moves a name within the disk, and reports that as one change.
func (d *Disk) rename(c Call, from resolvedPath) (uintptr, errno) {
	const noReplace = 1 // RENAME_NOREPLACE
	flags := 0
	if c.Number == sysRenameat2 {
		flags = c.Integer(4)
	}
	to, err := d.target(&c, from, "rename")
	switch {
	case err != 0:
		return 0, err
	case flags&^noReplace != 0:
		return d.refuseOn("RENAME_EXCHANGE or RENAME_WHITEOUT", Folder+from.path())
	case flags == noReplace && to.node != nil:
		return 0, syscall.EEXIST
	case from.node == to.node: // two links to one file: as on Linux, rename keeps both
		return 0, 0
	}
	if err = d.check(syscall.Rename(d.real+from.path(), d.real+to.path())); err == 0 {
		from.folder.remove(from.name)
		to.folder.add(to.name, from.node)
		d.report(ww.FileChange{Kind: ww.Rename, Folder: from.folder.number, Name: from.name,
			NewFolder: to.folder.number, NewName: to.name}, from.folder, to.folder)
	}
	return 0, err
}

// link gives a file a further name within the disk, and reports that.
func (d *Disk) link(c Call, from resolvedPath) (uintptr, errno) {
	if from.node == nil {
		return 0, syscall.ENOENT
	}
	to, err := d.target(&c, from, "link")
	switch {
	case err != 0:
		return 0, err
	case to.node != nil:
		return 0, syscall.EEXIST
	case from.node.isFolder():
		return 0, syscall.EPERM
	}
	change := ww.FileChange{Kind: ww.Link, File: from.node.number, Folder: to.folder.number,
		Name: to.name}
	if d.fails(change, ww.DiskIsFull) {
		return 0, syscall.ENOSPC
	}
	if err = d.check(syscall.Link(d.real+from.path(), d.real+to.path())); err == 0 {
		to.folder.add(to.name, from.node)
		d.report(change, to.folder)
	}
	return 0, err
}
