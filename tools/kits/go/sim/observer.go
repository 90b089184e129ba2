// Connects the system calls of a server to package files.

package sim

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"syscall"

	"whitewater/internal/files"
)

func (n *Node) openDisk() {
	var err error
	if n.disk, err = files.Open(n.harness, n.Start, diskOwner{n}); err != nil {
		n.harness.Unobservable(fmt.Sprint("the adapter can't read its real folder: ", err))
		n.hasEnded = true
	}
	n.disk.IsWhole = n.library.isWhole
	n.world.UseFiles(n.disk.Refuse)
	// Hide the real path, which differs between runs. An adapter may then use n.Folder and
	// sim.Folder interchangeably.
	n.Folder = Folder
}

// refuse ends the run because of something that the calling goroutine has done.
func refuse(deed string) {
	if n := current.Load(); n != nil {
		n.abortRun(placeOfCall() + " " + deed)
	}
}

// answerCall handles each system call of a server's goroutines. Time and random numbers are always
// simulated. With files, the simulated disk answers the other calls. Otherwise, the kernel does,
// and the first change to a real file causes a warning.
func answerCall(number uintptr, arguments [6]files.Argument) (uintptr, syscall.Errno) {
	call, n := files.Call{Number: number, Arguments: arguments}, current.Load()
	if call.IsForClock() {
		result, err, _ := call.AnswerForMachine(nil)
		return result, err
	} else if size, ok := call.ReadRandomDevice(); ok {
		return size, 0
	} else if name, ok := files.RealWaits[number]; ok {
		refuse("waits in real time with " + name + "; use Go's timers and channels")
	} else if n != nil && n.HasFiles() {
		if n.library.isWhole {
			n.beforeFileCall()
		}
		return n.disk.Answer(call)
	} else if n != nil && !n.hasWarned {
		if name, file := files.ChangeOf(call); name != "" {
			n.hasWarned = true
			n.harness.Warn(fmt.Sprintf("%s changes the real file %q, which no crash touches; "+
				"if it holds state, use Save, or keep it in sim.Folder in a run with files "+
				"(see storage.md)", placeOfCall(), file))
		}
	}
	return call.Pass()
}

// diskOwner implements files.Server, through which the simulated disk calls its Node.
type diskOwner struct{ node *Node }

func (o diskOwner) HasStarted() bool { return o.node.server != nil }

func (o diskOwner) Place() string { return placeOfCall() }

func (o diskOwner) End() { o.node.endProcess() }

// placeOfCall returns the innermost caller that does more than pass a system call on.
func placeOfCall() string {
	stack := make([]uintptr, 64)
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack)])
	for frame, hasMore := frames.Next(); hasMore; frame, hasMore = frames.Next() {
		name := packageOf(frame.Function)
		switch root, _, _ := strings.Cut(name, "/"); root {
		case "runtime", "internal", "whitewater", "syscall", "os", "io", "bufio", "fmt", "log",
			"sync", "time", "net":
		default:
			// If os.Symlink is inlined, its closure is named after the caller.
			if name != "golang.org/x/sys/unix" && path.Base(path.Dir(frame.File)) != "os" {
				return placeOf(frame)
			}
		}
	}
	return "a goroutine"
}
