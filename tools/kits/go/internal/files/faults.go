// Decides which calls fail, because of a fault of the whole disk or of single files.

package files

import (
	"path"
	"slices"

	"whitewater/ww"
)

const strikesOnce = ww.WriteFailsOnce | ww.ReadFailsOnce | ww.SyncFailsOnce

// wholeDisk is the pattern under which this file handles the faults of the whole disk.
const wholeDisk = ""

// A countdown counts the reads that have succeeded while one ww.ReadFailsOnce was pending.
// Whitewater hears nothing of those, so it repeats the same number with each event.
type countdown struct {
	pattern string
	reads   int
}

// HasFailedOrIsDamaged returns true if the disk has given the server a reason to halt.
func (d *Disk) HasFailedOrIsDamaged() bool {
	return d.hasFailed || d.harness.DiskFaults()&ww.DiskIsDamaged != 0
}

func (d *Disk) isFull() bool { return d.harness.DiskFaults()&ww.DiskIsFull != 0 && !d.IsFaultless }

// fails returns true if a fault with one of these flags hits a change, and then reports the change
// as failed with the first such flag. List a lasting fault first, so that the other stays pending.
func (d *Disk) fails(change ww.FileChange, flags ...ww.DiskFaults) bool {
	for _, flag := range flags {
		if fault := d.faultOf(change.File, flag); fault != nil {
			fault.Faults &^= flag & strikesOnce
			change.Error = flag
			d.harness.ChangeFile(change)
			d.hasFailed = true
			return true
		}
	}
	return false
}

// faultOf returns the first fault with this flag that hits a file, or nil. That of the whole disk
// comes first, and is a copy.
func (d *Disk) faultOf(file uint64, flag ww.DiskFaults) *ww.FileFault {
	if d.IsFaultless {
		return nil
	}
	if faults := d.harness.DiskFaults(); faults&flag != 0 {
		return &ww.FileFault{Pattern: wholeDisk, Faults: faults}
	}
	faults := d.harness.FileFaults()
	for i, fault := range faults {
		if fault.Faults&flag != 0 && slices.ContainsFunc(d.root.pathsOf(file), fault.Matches) {
			return &faults[i]
		}
	}
	return nil
}

// pathsOf returns the paths that lead from this inode to a file or a folder, or "." for itself. A
// file has one for each link, and none if it has been removed while it is open.
func (n *inode) pathsOf(file uint64) (paths []string) {
	if n.number == file {
		return []string{"."}
	}
	for _, name := range n.listing() {
		for _, below := range n.names[name].pathsOf(file) {
			paths = append(paths, path.Join(name, below))
		}
	}
	return paths
}

// failsToRead is like fails, for a read. It counts the read if a later one is to fail.
func (d *Disk) failsToRead(node *inode, offset int64) bool {
	if d.IsFaultless {
		return false
	}
	d.dropEndedCountdowns()
	change := ww.FileChange{Kind: ww.ReadFile, File: node.number, Offset: uint64(offset)}
	if fault := d.faultOf(node.number, ww.ReadFailsOnce); fault != nil {
		count := d.countdownOf(fault.Pattern)
		if count.reads < fault.Faults.ReadsBeforeFailure() {
			count.reads++
			return d.fails(change, ww.ReadsFail)
		}
		count.reads = 0
	}
	return d.fails(change, ww.ReadsFail, ww.ReadFailsOnce)
}

// countdownOf returns the countdown for a pattern, and begins one if there is none.
func (d *Disk) countdownOf(pattern string) *countdown {
	for i := range d.countdowns {
		if d.countdowns[i].pattern == pattern {
			return &d.countdowns[i]
		}
	}
	d.countdowns = append(d.countdowns, countdown{pattern: pattern})
	return &d.countdowns[len(d.countdowns)-1]
}

// dropEndedCountdowns forgets the reads for faults that are gone, so that a new one counts from 0.
func (d *Disk) dropEndedCountdowns() {
	hasEnded := func(count countdown) bool { return !d.readFailsOnceIn(count.pattern) }
	d.countdowns = slices.DeleteFunc(d.countdowns, hasEnded)
}

func (d *Disk) readFailsOnceIn(pattern string) bool {
	for _, fault := range d.harness.FileFaults() {
		if fault.Pattern == pattern && fault.Faults&ww.ReadFailsOnce != 0 {
			return true
		}
	}
	return pattern == wholeDisk && d.harness.DiskFaults()&ww.ReadFailsOnce != 0
}
