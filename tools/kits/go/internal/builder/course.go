// Puts the stand-ins of package lab into the files of MIT's course.

package builder

import (
	"errors"
	"path/filepath"
)

// The course's tester stays in the build, so its ClientEnd keeps its fields.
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

// replaceCourse does nothing for a solution that uses the stand-ins directly.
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
