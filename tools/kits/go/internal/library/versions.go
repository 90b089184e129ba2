// Points the workspace to another version of the library, or to a checkout.

package library

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"whitewater/internal/builder"
)

// lacksV matches 1.6.0, but not the commit 1600abc.
var lacksV = regexp.MustCompile(`^\d+\.\d`)

var minorVersion = regexp.MustCompile(`^v\d+\.\d+`)

// useVersion downloads the requested version of the library, and changes the workspace's go.mod so
// that exactly that version is built.
func (j *job) useVersion() error {
	if lacksV.MatchString(j.Version) {
		j.Version = "v" + j.Version
	}
	if err := j.useModule(j.manifest.Modules[minorVersion.FindString(j.Version)]); err != nil {
		return err
	}
	library := j.manifest.Library
	if err := editModule("-dropreplace=" + library); err != nil {
		return err
	}
	var answer struct{ Version, Error string }
	text, err := runGo("mod", "download", "-json", library+"@"+j.Version)
	if json.Unmarshal(text, &answer) == nil && answer.Error != "" {
		err = errors.New(answer.Error)
	} else if err == nil && answer.Version == "" { // for Go, "none" is a version
		err = errors.New("invalid version")
	}
	if err != nil {
		return j.explainVersion(err)
	}
	if answer.Version != j.manifest.Version {
		if err := j.unpinDependencies(); err != nil {
			return err
		}
	}
	// A `require` is only a minimum. If the adapter uses a store that requires v1.7.0, Go would
	// silently build that instead of v1.6.0.
	exact := library + "@" + answer.Version
	return editModule("-require="+exact, "-replace="+library+"="+exact)
}

// useModule makes the adapter import the library by another path, unless that is empty. A `replace`
// can't do that: etcd's raft 3.5 imports its raftpb by its own path, so it would take other types
// of messages than the adapter has.
func (j *job) useModule(path string) error {
	if path == "" {
		return nil
	}
	usual := j.manifest.Library
	j.manifest.Library = path
	imports := strings.NewReplacer(
		`"`+usual+`"`, `"`+path+`"`,
		`"`+usual+"/", `"`+path+"/")
	linkname := regexp.MustCompile(`(?m)^(//go:linkname \w+ )` + regexp.QuoteMeta(usual) + `\.`)
	names, _ := filepath.Glob("*.go") // only a malformed pattern fails
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		text = linkname.ReplaceAll(text, []byte("${1}"+path+"."))
		os.Remove(name) // it may be a link to the user's file
		if err := os.WriteFile(name, []byte(imports.Replace(string(text))), 0o644); err != nil {
			return err
		}
	}
	return editModule("-droprequire=" + usual)
}

// unpinDependencies drops the adapter's `require` lines if the library has several modules, so that
// the chosen version decides all others. The adapter for etcd 3.7 also requires the client and
// bbolt of that release. Go would keep them for the server of 3.5, which then doesn't compile, or
// isn't what was released.
func (j *job) unpinDependencies() error {
	if j.manifest.Subfolder == "" {
		return nil
	}
	own, err := readModule(".")
	if err != nil {
		return err
	}
	flags := []string{"-fmt"}
	for _, dependency := range own.Require {
		if dependency.Path != "whitewater" {
			flags = append(flags, "-droprequire="+dependency.Path)
		}
	}
	return editModule(flags...)
}

// useCheckout makes the workspace build the library from j.Source, which may be the top of the
// repository or the folder of the module.
func (j *job) useCheckout() error {
	library, subfolder := j.manifest.Library, j.manifest.Subfolder
	if _, err := os.Stat(filepath.Join(j.Source, subfolder, "go.mod")); err != nil {
		j.Source = strings.TrimSuffix(j.Source, "/"+subfolder)
	}
	folder := filepath.Join(j.Source, subfolder)
	remedy := fmt.Sprintf("Pass --raft-source the folder whose go.mod says `module %s`.", library)
	if _, err := os.Stat(filepath.Join(folder, "go.mod")); err != nil {
		return fmt.Errorf("%s has no go.mod.\n%s", folder, remedy)
	}
	checkout, err := readModule(folder)
	if err != nil {
		return j.explainBrokenLibrary(err)
	}
	if path := checkout.Module.Path; path != library {
		if !j.isRenamedLibrary(path) {
			return fmt.Errorf("%s holds the module %s.\n%s", folder, path, remedy)
		}
		if err := j.useModule(path); err != nil {
			return err
		}
		library = path
	}
	if err := os.Symlink(j.Source, checkoutPath); err != nil {
		return err
	}
	if err := j.unpinDependencies(); err != nil {
		return err
	}
	// Stacks show the version that is required, so it must not look like a release.
	required := fmt.Sprintf("-require=%s@v%s.0.0-checkout", library, j.majorVersion())
	// Go ignores the `replace` lines of a dependency, but a maintainer's checkout may need them.
	replaced := "-replace=" + library + "=" + filepath.Join(checkoutPath, subfolder)
	return editModule(append(checkout.replacements(), required, replaced)...)
}

// isRenamedLibrary returns true if the checkout is the library, although its module has this other
// path. It may be an older version, or a fork.
func (j *job) isRenamedLibrary(path string) bool {
	for _, former := range j.manifest.Modules {
		if path == former {
			return true
		}
	}
	for _, name := range j.manifest.Checkout {
		if _, err := os.Stat(filepath.Join(j.Source, name)); err != nil {
			return false
		}
	}
	return path != "" && len(j.manifest.Checkout) > 0
}

var majorSuffix = regexp.MustCompile(`(?:/|^gopkg\.in/.*\.)v(\d+)$`)

// majorVersion returns a major version that Go accepts for the library: 3 for example.com/raft/v3.
func (j *job) majorVersion() string {
	if match := majorSuffix.FindStringSubmatch(j.manifest.Library); match != nil {
		return match[1]
	}
	if strings.HasPrefix(strings.TrimPrefix(j.manifest.Version, "v"), "0.") {
		return "0"
	}
	return "1"
}

// versionOfCheckout returns one of these, where the last number is a digest of the compiled files:
//
//	checkout-c0dc6a0b2c7e                     a commit
//	checkout-c0dc6a0b2c7e-changed-5d41402a    a commit with changes
//	checkout-files-5d41402a                   a folder that git doesn't track
func (j *job) versionOfCheckout(build *builder.Build) (string, error) {
	folder, goMod := j.Source, filepath.Join(j.manifest.Subfolder, "go.mod")
	packages := j.packagesOfLibrary(build)
	for _, pkg := range build.Packages { // add the packages of the checkout's other modules
		if replacement := pkg.Module.Replace.Path; strings.HasPrefix(replacement, folder+"/") {
			packages = append(packages, pkg)
		}
	}
	digest, err := digestOf(filepath.Join(folder, goMod), packages)
	if err != nil {
		return "", err
	}
	commit, hasCommit := askGit(folder, "rev-parse", "--short=12", "HEAD")
	// A copy may lie in the repository of another project, whose commit says nothing about it.
	_, isTracked := askGit(folder, "ls-files", "--error-unmatch", goMod)
	changes, hasStatus := askGit(folder, "status", "--porcelain", "--untracked-files=normal", ".")
	switch {
	case !hasCommit || !isTracked || !hasStatus:
		return "checkout-files-" + digest, nil
	case changes != "":
		return "checkout-" + commit + "-changed-" + digest, nil
	}
	return "checkout-" + commit, nil
}

func askGit(folder string, arguments ...string) (answer string, ok bool) {
	// Without the option, `git status` writes to the checkout's index.
	command := exec.Command("git", append([]string{"--no-optional-locks"}, arguments...)...)
	command.Dir = folder
	printed, err := command.Output()
	return strings.TrimSpace(string(printed)), err == nil
}

// digestOf returns eight hexadecimal digits that identify the contents of go.mod and of these
// packages. They don't depend on the folder, so each copy of a checkout has the same.
func digestOf(goMod string, packages []builder.Package) (string, error) {
	paths := []string{goMod}
	for _, pkg := range packages {
		for _, name := range pkg.GoFiles {
			paths = append(paths, filepath.Join(pkg.Dir, name))
		}
	}
	digest := sha256.New()
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(digest, "%s %d %s", filepath.Base(path), len(text), text)
	}
	return fmt.Sprintf("%.4x", digest.Sum(nil)), nil
}
