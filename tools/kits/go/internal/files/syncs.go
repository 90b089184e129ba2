// Lets a goroutine wait for the simulated disk. No sync reaches the kernel.

package files

import (
	"syscall"

	"whitewater/ww"
)

// A pendingSync is a slot for a sync that waits for its result. Slots are reused, so that a sync
// allocates nothing.
type pendingSync struct {
	id     uint64 // the sync's ID, or 0 if the slot is free
	result chan errno
}

// sync reports a sync, and blocks this goroutine until Whitewater sends the result. A server that
// is still starting can't wait in the background, so its sync has no ID and returns at once.
func (d *Disk) sync(node *inode, kind ww.FileChangeKind) errno {
	change := ww.FileChange{Kind: kind, File: node.number}
	if !d.server.HasStarted() {
		if d.fails(change, ww.SyncsFail, ww.SyncFailsOnce) {
			return syscall.EIO
		}
		d.report(change)
		return 0
	}
	slot := d.slotOf(0)
	if slot == len(d.syncs) {
		d.syncs = append(d.syncs, pendingSync{result: make(chan errno, 1)})
	}
	d.lastSync++
	change.ID, d.syncs[slot].id = d.lastSync, d.lastSync
	d.report(change)
	err := <-d.syncs[slot].result
	d.syncs[slot].id = 0
	return err
}

// Synced handles the event ww.FileSynced: it wakes the goroutine that waits for this sync.
func (d *Disk) Synced(event ww.Event) {
	var err errno
	if event.Peer != 0 {
		err, d.hasFailed = syscall.EIO, true
	}
	d.syncs[d.slotOf(event.ID)].result <- err
}

// slotOf returns the index of the sync with this ID, or len(d.syncs) if there is none.
func (d *Disk) slotOf(id uint64) (slot int) {
	for slot < len(d.syncs) && d.syncs[slot].id != id {
		slot++
	}
	return slot
}

// syncAll answers sync and syncfs. It includes the files that this start hasn't changed, because a
// killed process may have left changes behind.
func (d *Disk) syncAll() (err errno) {
	nodes := []*inode{d.root}
	for i := 0; i < len(nodes); i++ {
		for _, name := range nodes[i].listing() {
			nodes = append(nodes, nodes[i].names[name])
		}
	}
	for _, node := range nodes {
		if failure := d.sync(node, ww.Sync); failure != 0 {
			err = failure
		}
	}
	return err
}
