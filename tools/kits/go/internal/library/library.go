// Package library builds the adapter for `whitewater … --raft @NAME`, and reads its coverage.
//
// The user has typed that command and has never heard of ours, so errors name Whitewater's options.
package library

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"whitewater/internal/builder"
)

// Request says what to build. Without Version and Source, the adapter's go.mod decides.
type Request struct {
	Out         string // the folder for the results
	Version     string // as `go get` takes it, but the v is optional
	Source      string // a checkout of the library
	HasCoverage bool
}

// manifest holds the fields of library.json that this package reads.
type manifest struct {
	Library  string   // the library's module path
	Version  string   // the library's version that the adapter is written for
	Adapt    string   // the adapter's file that depends on the version
	Variants []string // build tags for other versions
	Checkout []string // files that each checkout has, even one with another module path

	// Subfolder holds the library's module, if its repository has several that belong together.
	Subfolder string

	// Modules holds the module paths that differ from Library, by minor version, such as "v3.5".
	Modules map[string]string
}

// A job is one build of an adapter. Its paths are absolute.
type job struct {
	Request
	manifest manifest
	folder   string // the adapter's folder
}

// Build writes the program Out/adapter for the adapter in the working directory. It changes the
// working directory and the environment of this process.
func Build(request Request) error {
	j, err := newJob(request)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(j.Out, 0o755); err != nil {
		return err
	}
	workspace, err := os.MkdirTemp(j.Out, "workspace-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(workspace)
	if err := j.enter(workspace); err != nil {
		return err
	}
	if j.Source != "" {
		err = j.useCheckout()
	} else if j.Version != "" {
		err = j.useVersion()
	}
	if err != nil {
		return err
	}
	return j.compileSomeVariant()
}

// newJob reads library.json from the working directory. It makes all paths absolute, because the
// build then moves into its workspace.
func newJob(request Request) (*job, error) {
	j := &job{Request: request, folder: "."}
	for _, path := range []*string{&j.folder, &j.Out, &j.Source} {
		if *path == "" {
			continue
		}
		absolute, err := filepath.Abs(*path)
		if err != nil {
			return nil, err
		}
		*path = absolute
	}
	name := filepath.Join(j.folder, "library.json")
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	text = bytes.TrimPrefix(text, []byte("\uFEFF")) // some editors begin a file with this mark
	if err := json.Unmarshal(text, &j.manifest); err != nil {
		return nil, fmt.Errorf("%s: %v", name, err)
	}
	if j.manifest.Library == "" || j.manifest.Version == "" || j.manifest.Adapt == "" {
		return nil, fmt.Errorf(`%s needs "library", "version", and "adapt"`, name)
	}
	return j, nil
}

// compileSomeVariant builds the adapter without a tag, and then with each of manifest.Variants,
// until one compiles. If none does, it shows the errors of the variant with the fewest, because
// that is the best one to adapt.
func (j *job) compileSomeVariant() error {
	var first, closest adapterErrors
	var closestTag string
	for _, tag := range append([]string{""}, j.manifest.Variants...) {
		err := j.compile(tag)
		if err == nil && tag != "" && j.Version == "" && j.Source == "" {
			// Warn, because the default version should need no build tag. The tag may hide a
			// mistake, such as a typo in a store that it leaves out.
			fmt.Fprintf(os.Stderr, "warning: the adapter compiles only as its variant %s:\n%s\n",
				tag, builder.Indent(first.Error()))
		}
		complaints, isInAdapter := err.(adapterErrors)
		if !isInAdapter {
			return err
		}
		if tag == "" {
			first, closest = complaints, complaints
		} else if complaints.count() < closest.count() {
			closest, closestTag = complaints, tag
		}
	}
	return j.explainAdapterErrors(closest, closestTag)
}

// compile builds the adapter with these build tags. If only the adapter's own files are at fault,
// the error is an adapterErrors, so that the caller can try another variant.
func (j *job) compile(tags string) error {
	if j.HasCoverage {
		tags += ",whitewater_coverage"
	}
	// This downloads what is missing. Unlike the builder, it may also switch to a newer Go, if the
	// library asks for one and the user allows that.
	if _, err := runGo("list", "-e", "-deps", "-tags=whitewater,"+tags, "."); err != nil {
		return j.explainDownload(err)
	}
	build, err := builder.Prepare([]string{"."}, tags)
	if err != nil {
		return err
	}
	defer build.Close()
	packages := j.packagesOfLibrary(build)
	// Without -e, the compiler stops after ten errors, and all variants seem equally close.
	flags := []string{"-gcflags=-e", "-o", filepath.Join(j.Out, "adapter")}
	if j.Source != "" {
		version, err := j.versionOfCheckout(build)
		if err != nil {
			return err
		}
		flags = append(flags, "-ldflags=-X whitewater/ww.checkoutVersion="+version)
	}
	if j.HasCoverage {
		flags = append(flags, build.Cover(pathsOf(packages))...)
	}
	if err := build.Compile(flags...); err != nil {
		return j.explainBuild(build, err)
	}
	if j.HasCoverage {
		return saveFunctions(j.Out, j.manifest.Library, packages)
	}
	return nil
}

// packagesOfLibrary returns the library's packages that the adapter imports, directly or not.
func (j *job) packagesOfLibrary(build *builder.Build) (packages []builder.Package) {
	for _, pkg := range build.Packages {
		if pkg.Module.Path == j.manifest.Library {
			packages = append(packages, pkg)
		}
	}
	return packages
}

func (j *job) isInLibrary(importPath string) bool {
	return strings.HasPrefix(importPath+"/", j.manifest.Library+"/")
}

func pathsOf(packages []builder.Package) (paths []string) {
	for _, pkg := range packages {
		paths = append(paths, pkg.ImportPath)
	}
	return paths
}
