// Replaces labrpc.ClientEnd and Persister by those of package lab, in a solution of MIT's Raft lab.

package builder

import (
	"errors"
	"path/filepath"
)

// rpcHooks embed lab.End in the course's ClientEnd, and rename the course's own Call. The old
// fields stay, because the course's tester must still compile.
var rpcHooks = []hook{
	{"*.go", "type ClientEnd struct {", "@ standIn;"},
	{"*.go", "*ClientEnd) Call(", "*ClientEnd) callOfCourse("},
}

const (
	importsLab = "\nimport \"whitewater/lab\"\n"
	rpcFile    = importsLab + "type standIn = lab.End\n"
	diskFile   = importsLab + "type Persister = lab.Persister\n" +
		"func MakePersister() *Persister { return new(Persister) }\n"
)

// replaceCourse overlays the course's persister.go and package labrpc. It does nothing for a
// solution that imports neither, and uses package lab directly.
func (b *Build) replaceCourse() error {
	var rpcs, disks int
	for _, each := range b.Packages {
		if each.Standard || each.ImportPath == "whitewater/lab" {
			continue
		}
		for _, name := range each.GoFiles {
			if name == "persister.go" {
				b.files[filepath.Join(each.Dir, name)] = "package " + each.Name + diskFile
				disks++
			}
		}
		if each.Name != "labrpc" {
			continue
		}
		rpcs++
		b.files[filepath.Join(each.Dir, "whitewater.go")] = "package labrpc" + rpcFile
		for _, change := range rpcHooks {
			if err := b.files.apply(each.Dir, change); err != nil {
				return err
			}
		}
	}
	if rpcs > 0 && disks == 0 {
		return errors.New("the solution imports labrpc, but none of its packages has persister.go")
	}
	return nil
}
