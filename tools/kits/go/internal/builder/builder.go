// Package builder runs the go command with an overlay, which changes files for one build only. It
// provides this module, and for a Raft with goroutines, a runtime that simulates them.
package builder

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// Package is a part of a program, as `go list` describes it.
type Package struct {
	ImportPath, Name, Dir string
	GoFiles, Imports      []string
	Standard              bool
	Module                struct {
		Path    string
		Replace struct{ Path string }
	}
	Error struct{ Err string }
}

// Build holds the overlay for one adapter. Close it afterwards.
type Build struct {
	Packages       []Package // the adapter and all that it imports
	ProvidesModule bool      // the kit exists only in the overlay, where `go vet` fails

	toolchain toolchain
	files     overlay
	folder    string
	tags      string
}

// Prepare makes the overlay for an adapter. The arguments are those of `go list`: a package, or its
// files. tags are the user's own, separated by commas.
func Prepare(adapter []string, tags string) (b *Build, err error) {
	// The tags netgo and osusergo avoid the C library. A program that links it can't share memory
	// with Whitewater, and needs the slower pipe.
	b = &Build{files: overlay{}, tags: "-tags=whitewater,netgo,osusergo," + tags}
	if b.toolchain, err = findToolchain(); err != nil {
		return nil, err
	}
	if b.folder, err = os.MkdirTemp("", "whitewater-go-"); err != nil {
		return nil, err
	}
	if err = b.fill(adapter); err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// Close removes the overlay.
func (b *Build) Close() { os.RemoveAll(b.folder) }

// Command returns `go VERB ARGUMENTS` with the overlay.
func (b *Build) Command(verb string, arguments ...string) (*exec.Cmd, error) {
	overlayFlag, err := b.files.write(b.folder)
	words := []string{verb, overlayFlag, b.tags}
	if verb == "build" {
		// The race detector would miss races, because each switch between simulated goroutines
		// looks like synchronization to it.
		words = append(words, "-race=false")
		// Leave file paths out of the program, so that each folder gives the same one, and all
		// share Go's build cache.
		if !strings.Contains(b.toolchain.GOFLAGS, "-trimpath") {
			words = append(words, "-trimpath")
		}
	}
	return b.toolchain.command(append(words, arguments...)...), err
}

// Compile runs `go build ARGUMENTS`, and returns its complaints as the error.
func (b *Build) Compile(arguments ...string) error {
	command, err := b.Command("build", arguments...)
	if err == nil {
		_, err = Output(command)
	}
	return err
}

// Cover prepares a build that counts the statements of these packages, and returns its flags.
func (b *Build) Cover(packages []string) []string {
	_ = b.files.apply(b.toolchain.source(), hookForCoverage)
	// Go saves counters on request only if they are atomic, and if package main has some, too.
	return []string{"-covermode=atomic", "-coverpkg=" + strings.Join(append(packages, "."), ",")}
}

// fill adds to the overlay what the adapter's imports call for: the simulated runtime, the
// simulated network, and the stand-ins for the lab. An adapter that runs step by step gets none.
func (b *Build) fill(adapter []string) (err error) {
	if err := b.provideModule(); err != nil {
		return err
	}
	if b.Packages, err = b.list(append([]string{"-e", "-deps"}, adapter...)...); err != nil {
		return err
	}
	if b.imports("whitewater/sim") {
		if err := b.changeRuntime(); err != nil {
			return err
		}
	}
	if b.imports("whitewater/sim") && b.imports("whitewater/internal/tcp") {
		if err := b.changeNetwork(); err != nil {
			return err
		}
	}
	if b.imports("whitewater/whole") && b.hasWeakPointers() {
		if err := b.files.apply(b.toolchain.source(), hookForWeakPointers); err != nil {
			return err
		}
	}
	if b.imports("whitewater/lab") {
		return b.replaceCourse()
	}
	return nil
}

// provideModule adds this module to the standard library, unless the user has it. That works
// with modules, vendor folders, and GOPATH, and changes no go.mod.
func (b *Build) provideModule() error {
	if _, err := b.list("whitewater/ww"); err == nil {
		return nil
	}
	b.ProvidesModule = true
	return b.files.addSource(".", filepath.Join(b.toolchain.source(), "whitewater"))
}

func (b *Build) imports(path string) bool {
	return slices.ContainsFunc(b.Packages, func(pkg Package) bool { return pkg.ImportPath == path })
}

// hasWeakPointers returns true if a package outside of the standard library imports "weak". Go's
// own packages don't count, because their callers can't tell when an object is collected.
func (b *Build) hasWeakPointers() bool {
	return slices.ContainsFunc(b.Packages, func(pkg Package) bool {
		return !pkg.Standard && slices.Contains(pkg.Imports, "weak")
	})
}

func (b *Build) list(arguments ...string) (packages []Package, err error) {
	command, err := b.Command("list", append([]string{"-json"}, arguments...)...)
	if err != nil {
		return nil, err
	}
	listed, err := Output(command)
	for in := json.NewDecoder(bytes.NewReader(listed)); err == nil && in.More(); {
		packages = append(packages, Package{})
		err = in.Decode(&packages[len(packages)-1])
	}
	return packages, err
}
