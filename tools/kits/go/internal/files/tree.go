// The files and folders of a disk, and how a path leads to one.

package files

import (
	"path"
	"strings"
	"syscall"
)

// An inode is a file or a folder.
type inode struct {
	number   uint64
	size     int64
	links    int   // the number of its names
	modified int64 // in nanoseconds on the server's clock; 0: before this start

	users          int // the number of the server's descriptors for it
	real           int // while a file is open: the real descriptor behind all simulated ones
	flock, ofdLock lock

	names  map[string]*inode // nil for a file
	parent *inode            // nil for the root
	name   string            // its name in its folder; for a file with several links, the latest
}

func (n *inode) isFolder() bool { return n.names != nil }

func (n *inode) add(name string, child *inode) {
	n.remove(name)
	n.names[name], child.parent, child.name = child, n, name
	child.links++
}

func (n *inode) remove(name string) {
	if child := n.names[name]; child != nil {
		child.links--
		delete(n.names, name)
	}
}

// path returns "/a/b", or "" for the root.
func (n *inode) path() string {
	if n.parent == nil {
		return ""
	}
	return n.parent.path() + "/" + n.name
}

// A resolvedPath is where a path leads. All fields are empty if that is outside of the disk.
type resolvedPath struct {
	node        *inode // nil if nothing has that name
	folder      *inode // nil if the path ends in no name, but in the root, ".", or ".."
	name        string
	endsInSlash bool
}

func (p resolvedPath) isOutside() bool { return p.node == nil && p.folder == nil }

func (p resolvedPath) path() string {
	if p.folder == nil {
		return p.node.path()
	}
	return p.folder.path() + "/" + p.name
}

// resolve follows the path in argument i. If that passes through the disk and leaves it, as in
// "/whitewater-disk/../etc", it changes the argument into one that the kernel can follow.
func (d *Disk) resolve(c *Call, i int) (target resolvedPath, err errno) {
	name := c.text(i)
	if file := d.fileOf(uintptr(c.folderOf(i))); file != nil && !path.IsAbs(name) {
		target.node = file.node
	} else if d.IsWhole && c.folderOf(i) == workingFolder && name != "" && !path.IsAbs(name) {
		target.node = d.root
	} else if strings.Contains(name, Folder[1:]) {
		name = absolute(c.folderOf(i), name)
	} else {
		return target, 0
	}
	outside := "/"
	for _, part := range strings.FieldsFunc(name, func(r rune) bool { return r == '/' }) {
		if !target.isOutside() {
			if target, err = target.enter(part); err != 0 {
				return target, err
			}
		} else if outside = path.Join(outside, part); outside == Folder {
			target.node, outside = d.root, "/"
		}
	}
	if target.isOutside() {
		c.setText(i, outside)
		return target, err
	}
	target.endsInSlash = strings.HasSuffix(name, "/")
	if target.endsInSlash && target.node != nil {
		_, err = target.enter(".")
	}
	return target, err
}

func (p resolvedPath) enter(name string) (resolvedPath, errno) {
	switch {
	case p.node == nil || p.node.links == 0:
		return p, syscall.ENOENT
	case !p.node.isFolder():
		return p, syscall.ENOTDIR
	case name == ".":
		return resolvedPath{node: p.node}, 0
	case name == "..":
		return resolvedPath{node: p.node.parent}, 0
	}
	return resolvedPath{node: p.node.names[name], folder: p.node, name: name}, 0
}

// folderOf returns the descriptor at which a relative path in argument i begins.
func (c *Call) folderOf(i int) int {
	if i == 0 {
		return workingFolder
	}
	return c.Integer(i - 1)
}
