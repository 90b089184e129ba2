// Package wwtest runs Whitewater from `go test`. [Run] builds an adapter, searches, and fails the
// test with a report for each kind of failure that it finds. In the folder of an adapter:
//
//	func TestSwarm(t *testing.T) { wwtest.Run(t, wwtest.Search{Seeds: "1..500"}) }
//
// If that folder or one above it has a whitewater.toml, the test runs `whitewater test` with this
// adapter in place of the file's Raft. So it has the file's scenarios, seeds, and known failures.
// Pass -count=1 to `go test` for fresh seeds, or if the file is outside your module, where Go's
// cache sees no changes.
//
// The adapter then runs in the file's folder. Seeds and Scenarios override the file, and Flags may
// choose a --profile. With a flag that only `whitewater explore` has, the test ignores the file,
// and logs that.
//
// The program is `whitewater` on the PATH, unless the variable WHITEWATER names another.
package wwtest

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/builder"
)

// Search says what to run. The zero value tests the adapter in the test's folder, with the default
// profile of whitewater.toml, or else with 100 drawn scenarios.
type Search struct {
	Adapter   string   // the adapter's package, such as "./adapter"
	Arguments []string // command-line arguments for the adapter
	Scenarios []string // files, folders, or names such as "@all"; none: the swarm draws them
	Seeds     string   // such as "1..100"
	Flags     []string // extra flags for `whitewater test` or `explore`, such as "--known=recovery"
}

// Run builds the adapter and searches. Each kind of failure is shrunk, and fails the test with its
// report. Then the adapter and the results stay on disk, for the commands in that report.
func Run(t testing.TB, search Search) {
	t.Helper()
	folder, err := os.MkdirTemp("", "whitewater-test-")
	if err != nil {
		t.Fatal(err)
	}
	adapter, results := filepath.Join(folder, "adapter"), filepath.Join(folder, "results")
	if err = build(search, adapter); err != nil {
		os.RemoveAll(folder)
		t.Fatal(err)
	}
	showProjectToCache()
	words := []string{"kit", "search", "--raft-command=" + search.raft(adapter), "--out=" + results}
	if search.Seeds != "" {
		words = append(words, "--seeds="+search.Seeds)
	}
	words = slices.Concat(words, search.Flags, []string{"--"}, search.Scenarios)
	program := cmp.Or(os.Getenv("WHITEWATER"), "whitewater")
	printed, err := exec.Command(program, words...).CombinedOutput()
	if _, missing := os.Stat(filepath.Join(results, "failures")); err == nil || missing != nil {
		os.RemoveAll(folder)
	}
	if errors.Is(err, exec.ErrNotFound) {
		t.Fatal("whitewater is not on the PATH; install it, or set WHITEWATER to the program")
	} else if err != nil {
		t.Fatalf("%s%v", printed, err)
	}
	t.Logf("%s", printed) // the output names each check that was skipped
}

// build compiles the adapter of a search into the file `adapter`.
func build(search Search, adapter string) error {
	target := cmp.Or(search.Adapter, ".")
	b, err := builder.Prepare([]string{target}, "")
	if err != nil {
		return err
	}
	defer b.Close()
	// `go test` reuses a cached result unless a file that the test has looked at has changed. So
	// list the folders of the adapter's packages and of the scenarios.
	for _, pkg := range b.Packages {
		if !pkg.Standard {
			_, _ = os.ReadDir(pkg.Dir)
		}
	}
	for _, scenario := range search.Scenarios {
		_, _ = os.ReadDir(filepath.Dir(scenario))
		_, _ = os.ReadDir(scenario)
	}
	return b.Compile("-o", adapter, target)
}

// raft returns the shell command that starts the adapter.
func (s Search) raft(adapter string) string {
	words := append([]string{adapter}, s.Arguments...)
	for i, word := range words {
		if strings.ContainsAny(word, " \t\n'\"\\$`&|;<>()*?[]{}#~!") || word == "" {
			words[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(words, " ")
}

// showProjectToCache lists the folders of the project, if there is one, because any of them may hold
// scenarios or kept failures. `go test` then notes each file, and runs again after a change.
func showProjectToCache() {
	folder, _ := os.Getwd()
	for last := ""; folder != last; last, folder = folder, filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, "whitewater.toml")); err != nil {
			continue
		}
		_ = filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
			if err == nil && entry.IsDir() && (entry.Name() == ".git" || entry.Name() == "whitewater-out") {
				return fs.SkipDir
			}
			return nil
		})
		return
	}
}
