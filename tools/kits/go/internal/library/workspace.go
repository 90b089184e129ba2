// The temporary folder in which an adapter is built:
//
//	adapter/    a copy of the adapter's folder, so that we may change its go.mod
//	go/         this kit
//	checkout    a link to the folder of --raft-source
//
// A program records the paths in its go.mod. These are the same everywhere, so the program is, too.

package library

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"whitewater"
	"whitewater/internal/builder"
)

const kitPath, checkoutPath = "../go", "../checkout"

// enter fills the workspace, and makes the copy of the adapter the working directory.
func (j *job) enter(workspace string) error {
	ignoreProjectSettings()
	adapter := filepath.Join(workspace, "adapter")
	if err := copyAdapter(j.folder, adapter); err != nil {
		return err
	}
	if err := os.Chdir(adapter); err != nil {
		return err
	}
	if err := writeKit(); err != nil {
		return err
	}
	if err := j.checkGo(); err != nil {
		return err
	}
	own, err := readModule(j.folder)
	if err != nil {
		return err
	}
	return editModule(append(own.replacements(),
		"-require=whitewater@v0.0.0", "-replace=whitewater="+kitPath)...)
}

// ignoreProjectSettings overrides what the user has set for projects of their own. The settings of
// the machine stay, such as GOPROXY, GOCACHE, and GOTOOLCHAIN.
func ignoreProjectSettings() {
	flags := "-mod=mod -buildvcs=false -trimpath"
	if strings.Contains(os.Getenv("GOFLAGS"), "-modcacherw") {
		flags += " -modcacherw"
	}
	os.Setenv("GOFLAGS", flags)
	os.Setenv("GO111MODULE", "on")
	os.Setenv("GOWORK", "off")
	os.Setenv("GOOS", runtime.GOOS)
	os.Setenv("GOARCH", runtime.GOARCH)
}

// copyAdapter copies the adapter's files. It only links its subfolders, because one may hold the
// results of a large search.
func copyAdapter(from, to string) error {
	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	if err := os.Mkdir(to, 0o755); err != nil {
		return err
	}
	for _, entry := range entries {
		name := entry.Name()
		if entry.Type().IsRegular() || name == "go.mod" || name == "go.sum" {
			err = copyFile(os.DirFS(from), name, to)
		} else {
			err = os.Symlink(filepath.Join(from, name), filepath.Join(to, name))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func copyFile(from fs.FS, name, to string) error {
	data, err := fs.ReadFile(from, name)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(to, name), data, 0o644)
}

// writeKit writes the embedded sources of this kit into the workspace, as a module.
func writeKit() error {
	err := fs.WalkDir(whitewater.Source, ".", func(name string, file fs.DirEntry, err error) error {
		if err != nil {
			return err
		} else if file.IsDir() {
			return os.Mkdir(filepath.Join(kitPath, name), 0o755)
		}
		return copyFile(whitewater.Source, name, kitPath)
	})
	if err != nil {
		return err
	}
	return os.WriteFile(kitPath+"/go.mod", []byte("module whitewater\n\ngo 1.19\n"), 0o644)
}

var goLine = regexp.MustCompile(`(?m)^go\s+(\S+)`)

// checkGo fails if Go is older than the adapter's go.mod demands. It parses the file itself,
// because the go command would first try to download that version.
func (j *job) checkGo() error {
	text, err := os.ReadFile(filepath.Join(j.folder, "go.mod"))
	if err != nil {
		return err
	}
	if match := goLine.FindSubmatch(text); match != nil {
		return builder.RequireGo(string(match[1]), "the adapter for "+j.manifest.Library)
	}
	return nil
}

// A module is what a go.mod says.
type module struct {
	Module  reference
	Require []reference
	Replace []struct{ Old, New reference }
	folder  string
}

// A reference names a module, or a folder with one. Version may be empty.
type reference struct{ Path, Version string }

func (r reference) String() string { return strings.TrimSuffix(r.Path+"@"+r.Version, "@") }

func readModule(folder string) (module, error) {
	m := module{folder: folder}
	text, err := runGo("mod", "edit", "-json", filepath.Join(folder, "go.mod"))
	if err == nil {
		err = json.Unmarshal(text, &m)
	}
	return m, err
}

// replacements returns the flags of `go mod edit` that give the workspace the module's `replace`
// lines. It leaves out the line for the kit, because the workspace has its own copy.
func (m module) replacements() (flags []string) {
	for _, directive := range m.Replace {
		if directive.Old.Path == "whitewater" {
			continue
		}
		if strings.HasPrefix(directive.New.Path, ".") {
			directive.New.Path = filepath.Join(m.folder, directive.New.Path)
		}
		flags = append(flags, fmt.Sprintf("-replace=%v=%v", directive.Old, directive.New))
	}
	return flags
}

func editModule(flags ...string) error {
	_, err := runGo(append([]string{"mod", "edit"}, flags...)...)
	return err
}

func runGo(arguments ...string) ([]byte, error) {
	return builder.Output(exec.Command("go", arguments...))
}
