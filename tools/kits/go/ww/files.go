// The reports of a server that runs its own storage code. Package sim makes them by itself.

package ww

import (
	"path"
	"strings"
)

// RootFolder is the file number, like an inode number, of the server's top folder, Start.Folder.
const RootFolder = 1

// File is a name in Start.Folder. Files and folders have numbers, like inodes.
type File struct {
	Number uint64
	Path   string // relative to Start.Folder
}

// FileChangeKind says what a call has done, and which fields of the FileChange tell more.
type FileChangeKind uint64

const (
	// Uses File, Folder, Name; File counts from Start.NextFile.
	CreateFile   FileChangeKind = iota + 1
	CreateFolder                // uses the same fields as CreateFile
	Link                        // File gets another Name, in Folder
	Unlink                      // removes Name, a file or an empty folder, from Folder
	Rename                      // moves Name in Folder to NewName in NewFolder
	Write                       // writes Data to File at Offset
	Resize                      // sets the size of File to Offset
	Sync                        // fsync of File, with an ID; don't make the real call
	// Fdatasync of File, with an ID; don't make the real call.
	SyncData
	ReadFile // a read of File at Offset; report it only if it failed
)

// DiskFaults is a set of reasons for which file calls must fail.
type DiskFaults uint64

const (
	WritesFail DiskFaults = 1 << iota
	WriteFailsOnce
	ReadsFail
	ReadFailsOnce
	SyncsFail     // applies to blocking syncs (ID 0); the event FileSynced has the result of others
	SyncFailsOnce // like SyncsFail, but for one sync only
	DiskIsFull    // nothing is created, and no file grows
	// DiskIsDamaged makes no call fail. It says that the server's files have been damaged, so it
	// may halt.
	DiskIsDamaged
)

// FileFault is a fault that hits only some files.
type FileFault struct {
	Pattern string
	Faults  DiskFaults // one flag for writes, reads, or syncs, and its count of reads
}

// Matches returns true if the pattern matches all of a path, which is relative to Start.Folder. A
// `*` stands for any characters, also `/`. No other character is special.
func (f FileFault) Matches(name string) bool {
	// path.Match stops a `*` at a slash, so each slash becomes a NUL, which no path has.
	isMatch, _ := path.Match(escaper.Replace(f.Pattern), strings.ReplaceAll(name, "/", "\x00"))
	return isMatch
}

var escaper = strings.NewReplacer("/", "\x00", `\`, `\\`, "?", `\?`, "[", `\[`)

// FileChange is one call on a file or a folder.
type FileChange struct {
	Kind              FileChangeKind
	Error             DiskFaults // the fault because of which the call has changed nothing, or 0
	File, Offset      uint64
	Data              []byte
	ID                uint64 // for the event FileSynced; with 0, the whole server waits
	Folder, NewFolder uint64
	Name, NewName     string
}

// DiskFaults returns the faults of this server's disk during the current event. One that strikes
// only once is gone when ChangeFile has reported it.
func (h *Harness) DiskFaults() DiskFaults { return h.diskFaults }

// FileFaults returns the faults of single files during the current event, for SupportsFileFaults.
// A call that fails once uses up the fault of the whole disk first, and otherwise the first of
// these that matches. The adapter must then clear that element's Faults.
func (h *Harness) FileFaults() []FileFault { return h.fileFaults }

// ReadsBeforeFailure returns how many reads succeed before ReadFailsOnce applies.
func (f DiskFaults) ReadsBeforeFailure() int { return int(f >> 16) }

// ChangeFile reports a call in Start.Folder. The next start finds the changes that have survived.
func (h *Harness) ChangeFile(c FileChange) {
	h.diskFaults &^= c.Error & (WriteFailsOnce | ReadFailsOnce | SyncFailsOnce)
	h.out.begin('O').numbers(uint64(c.Kind), uint64(c.Error), c.File, c.Offset).bytes(c.Data)
	h.out.numbers(c.ID, c.Folder, c.NewFolder).text(c.Name).text(c.NewName).end()
}

// Recovered reports everything that the server's store has read from its files, once for each
// start, before the server takes part. If the log has a gap, give the entries after it. Whitewater
// restores the snapshot's state.
func (h *Harness) Recovered(all Save) { h.writeSave('Y', &all) }

// Intend says that the store begins a change, so a crash may leave any part of it. Its ID must be
// greater than the one before. If Term is 0, term and vote stay as they are. Intents may overlap.
func (h *Harness) Intend(change Save) { h.writeSave('J', &change) }

// Settle ends the change that Intend has begun. If err is nil, the store promises that the change
// is durable. Otherwise, the server goes on without it, although any part of it may show later.
func (h *Harness) Settle(id uint64, err error) { h.out.begin('K').numbers(id).failure(err).end() }

// Loaded says what the store has read at an index. entry is nil if it has found none.
func (h *Harness) Loaded(index uint64, entry *Entry, err error) {
	h.out.begin('U').numbers(index).failure(err)
	if entry != nil && err == nil {
		h.out.entry(*entry)
	}
	h.out.end()
}

// Halt says that the process ends on purpose. That is a finding unless its disk has failed, or is
// damaged.
func (h *Harness) Halt(reason string) { h.out.begin('B').text(reason).end() }

// Unobservable ends the run without a finding against the library, because the adapter can't report
// one of its calls to the simulation.
func (h *Harness) Unobservable(sentence string) { h.out.begin('E').text(sentence).end() }

// Warn adds a warning to the result of the run.
func (h *Harness) Warn(sentence string) { h.out.begin('C').text(sentence).end() }

// failure writes the text of an error. Only nil gives an empty text, which means success.
func (out *writer) failure(err error) *writer {
	if err == nil {
		return out.text("")
	} else if text := err.Error(); text != "" {
		return out.text(text)
	}
	return out.text("an error without a message")
}

func (in *reader) files(s *Start) {
	s.Folder = string(in.bytes())
	for count := in.number(); count > 0; count-- {
		s.Files = append(s.Files, File{in.number(), string(in.bytes())})
	}
	s.NextFile = in.number()
}

func (in *reader) fileFaults() (faults []FileFault) {
	for count := in.number(); count > 0; count-- {
		faults = append(faults, FileFault{in.text(), DiskFaults(in.number())})
	}
	return faults
}
