// Replaces labrpc.ClientEnd and Persister by those of package lab, in a solution of MIT's Raft lab.

package builder

import (
	"errors"
	"path/filepath"
	"regexp"
	"strings"
)

// These hooks embed lab.End in the course's ClientEnd, and rename the course's own Call. The old
// fields stay, because the course's tester must still compile.
var (
	endHook  = hook{"*.go", "type ClientEnd struct {", "@ standIn;"}
	callHook = hook{"*.go", "*ClientEnd) Call(", "*ClientEnd) callOfCourse("}
)

// callOfCourse matches Call by the course's names for its parameters. So it also matches one to
// which a student has added a parameter for tracing, and a copy such as CallWithClock.
var callOfCourse = regexp.MustCompile(
	`func \(e \*ClientEnd\) Call\w*\(.*svcMeth string, .*args .*, reply .*\) bool \{`)

const (
	importsLab = "\nimport \"whitewater/lab\"\n"
	rpcFile    = importsLab + "type standIn = lab.End\n"
	diskFile   = importsLab + "type Persister = lab.Persister\n" +
		"func MakePersister() *Persister { return new(Persister) }\n"
)

// replaceCourse overlays the course's persister.go and package labrpc. It does nothing for a
// solution that imports neither, and uses package lab directly.
func (b *Build) replaceCourse() error {
	var rpcPackages, persisters int
	for _, pkg := range b.Packages {
		if pkg.Standard || pkg.ImportPath == "whitewater/lab" {
			continue
		}
		for _, name := range pkg.GoFiles {
			if name == "persister.go" {
				// The course's type stays under another name, because some students add their own
				// functions to this file.
				file := filepath.Join(pkg.Dir, name)
				text, _ := b.files.read(file) // `go list` has just read it
				b.files[file] = strings.ReplaceAll(text, "Persister", "PersisterOfCourse")
				b.files[file+"_stand_in.go"] = "package " + pkg.Name + diskFile
				persisters++
			}
		}
		if pkg.Name != "labrpc" {
			continue
		}
		rpcPackages++
		b.files[filepath.Join(pkg.Dir, "whitewater.go")] = "package labrpc" + rpcFile
		if err := b.replaceCalls(pkg.Dir); err != nil {
			return err
		}
	}
	if rpcPackages > 0 && persisters == 0 {
		return errors.New("the solution imports labrpc, but none of its packages has persister.go")
	}
	return nil
}

func (b *Build) replaceCalls(folder string) error {
	if err := b.files.apply(folder, endHook); err != nil {
		return err
	}
	file := filepath.Join(folder, "labrpc.go")
	if text, _ := b.files.read(file); callOfCourse.MatchString(text) {
		b.files[file] = callOfCourse.ReplaceAllString(text,
			"$0 return e.standIn.Call(svcMeth, args, reply);")
		return nil
	}
	return b.files.apply(folder, callHook)
}
