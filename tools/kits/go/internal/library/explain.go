// Turns Go's complaints into a cause and a remedy. Go has no codes for its errors, so we go by its
// words, and always show them.

package library

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"whitewater/internal/builder"
)

var (
	needsNewerGo = regexp.MustCompile(`requires go ?>= ?|toolchain not available|download go1`)
	lacksNetwork = regexp.MustCompile(`GOPROXY=off|dial tcp|(Get|read) "http|` +
		`: (40[137]|429|5\d\d) `)
	lacksCache   = regexp.MustCompile(`create module cache|module cache not found`)
	lacksVersion = regexp.MustCompile(`: (404|410) |no such file|unknown revision|` +
		`invalid version|no matching versions|version "[^"]*" invalid`)
	failsToDownload = regexp.MustCompile(lacksNetwork.String() + `|reading \w+://|verifying `)
)

// adapterErrors holds the compiler's output if the library compiles, but its adapter doesn't.
type adapterErrors string

func (m adapterErrors) Error() string { return string(m) }

// count returns the number of errors, or the largest int if they aren't in the adapter's own files.
// If a store doesn't compile with an old library, Go stops there, and the store's few errors would
// hide those of a variant without it.
func (m adapterErrors) count() int {
	if !strings.Contains("\n"+string(m), "\n./") {
		return math.MaxInt
	}
	return strings.Count(string(m), ".go:")
}

// subject names the library as the user has chosen it.
func (j *job) subject() string {
	if j.Source != "" {
		return "the checkout " + j.Source
	}
	return strings.TrimSpace(j.manifest.Library + " " + j.Version)
}

func (j *job) explain(cause string, complaints error, remedy string) error {
	text := strings.ReplaceAll(complaints.Error(), checkoutPath, j.Source)
	return fmt.Errorf("%s:\n%s\n%s", cause, builder.Indent(text), remedy)
}

func (j *job) explainVersion(err error) error {
	cause := j.manifest.Library + " has no version " + j.Version
	// Some proxies answer like this for a version that they block, and for one that doesn't exist.
	if strings.Contains(err.Error(), ": 403 ") {
		cause += ", or Go's proxy doesn't serve it"
	} else if lacksNetwork.MatchString(err.Error()) || !lacksVersion.MatchString(err.Error()) {
		return j.explainDownload(err)
	}
	return j.explain(cause, err,
		fmt.Sprintf("Name a commit or a release, such as %s. "+
			"`go list -m -versions %s` lists them.", j.manifest.Version, j.manifest.Library))
}

func (j *job) explainDownload(err error) error {
	if needsNewerGo.MatchString(err.Error()) {
		return j.explain(j.subject()+" needs a newer Go", err, builder.InstallGo)
	}
	if lacksCache.MatchString(err.Error()) {
		return j.explain("Go has no place for the modules of "+j.subject(), err,
			"Set GOMODCACHE to a folder that you may write to.")
	}
	return j.explain("Go can't download the modules for "+j.subject(), err,
		"The first build needs a network. Check the connection and `go env GOPROXY`.")
}

func (j *job) explainBrokenLibrary(err error) error {
	remedy := "Choose another version with --raft-version."
	if j.Source != "" {
		remedy = "Mend it until `go build ./...` passes there."
	}
	return j.explain(j.subject()+" doesn't compile", err, remedy)
}

// explainBuild finds the cause of a failed build: a download, the library, or the adapter. For the
// adapter, it returns adapterErrors.
func (j *job) explainBuild(build *builder.Build, err error) error {
	packages := j.packagesOfLibrary(build)
	for _, pkg := range build.Packages {
		// If this version lacks a package that the adapter imports, Go searches the network for it.
		// That search may fail, but it isn't the cause.
		isGone := len(packages) > 0 && j.isInLibrary(pkg.ImportPath)
		if pkg.Dir == "" && !isGone && failsToDownload.MatchString(pkg.Error.Err) {
			return j.explainDownload(errors.New(pkg.Error.Err))
		}
	}
	if !strings.Contains(err.Error(), ".go:") { // such as a full disk
		return fmt.Errorf("Go can't build the adapter:\n%s", builder.Indent(err.Error()))
	}
	if len(packages) > 0 {
		if err := build.Compile(pathsOf(packages)...); err != nil {
			return j.explainBrokenLibrary(err)
		}
	}
	return adapterErrors(err.Error())
}

// fileOfAdapter matches the start of an error in one of the adapter's files, such as "./disk.go:7".
var fileOfAdapter = regexp.MustCompile(`(?m)^(?:\./)?(\w[^\s:]*\.go):\d*`)

// firstPlaces returns the place of the first error in each file, in the compiler's order.
func (m adapterErrors) firstPlaces(folder string) (places []string) {
	isListed := map[string]bool{}
	for _, match := range fileOfAdapter.FindAllStringSubmatch(string(m), -1) {
		if name := match[1]; !isListed[name] {
			places = append(places, filepath.Join(folder, match[0]))
			isListed[name] = true
		}
	}
	return places
}

// withPathsIn returns the errors with paths in the folder, because the compiled copy is removed.
func (m adapterErrors) withPathsIn(folder string) error {
	return errors.New(fileOfAdapter.ReplaceAllStringFunc(string(m), func(name string) string {
		return filepath.Join(folder, name)
	}))
}

// isShipped returns true if the adapter is part of Whitewater's installation.
func (j *job) isShipped() bool {
	guests, _ := os.Stat(os.Getenv("WHITEWATER_GUESTS")) // SameFile accepts nil
	parent, _ := os.Stat(filepath.Dir(j.folder))
	return os.SameFile(guests, parent)
}

// explainAdapterErrors returns the error for an adapter that compiles in no variant. With the
// library's usual version, the adapter is broken. With another one, it has to be ported, and the
// error says where.
func (j *job) explainAdapterErrors(complaints adapterErrors, variant string) error {
	quoted := complaints.withPathsIn(j.folder)
	if j.Source == "" && (j.Version == "" || j.Version == j.manifest.Version) {
		return j.explain("the adapter doesn't compile", quoted, "Mend it in "+j.folder+".")
	}
	var lines []string
	if variant != "" {
		lines = append(lines, "The variant with the fewest errors has the build tags "+variant+".")
	}
	if places := complaints.firstPlaces(j.folder); len(places) > 0 {
		lines = append(lines, "The errors are in these files:")
		lines = append(lines, "    "+strings.Join(places, "\n    "))
	}
	if j.isShipped() {
		lines = append(lines,
			"Run 'whitewater init --own-adapter', and port the copy in whitewater/adapter.",
			"Without a project, copy the adapter's folder, and pass --raft FOLDER.")
	} else {
		lines = append(lines, "Port the adapter in "+j.folder+".")
	}
	cause := "the adapter doesn't compile against " + j.subject()
	return j.explain(cause, quoted, strings.Join(lines, "\n"))
}
