// Finds the project's whitewater.toml, and decides whether `whitewater test` can do a search.

package wwtest

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// usesProject returns true if the search is to follow a whitewater.toml.
func (s Search) usesProject(t testing.TB) bool {
	t.Helper()
	file := findProject()
	if file == "" {
		return false
	}
	if obstacle := s.onlyForExplore(); obstacle != "" {
		t.Logf("This search ignores %s, because `whitewater test` has no %s.", file, obstacle)
		return false
	}
	showToCache(filepath.Dir(file))
	return true
}

// findProject returns the whitewater.toml in the working directory or above it, or "".
func findProject() string {
	folder, err := os.Getwd()
	for last := ""; err == nil && folder != last; last, folder = folder, filepath.Dir(folder) {
		file := filepath.Join(folder, "whitewater.toml")
		if _, err := os.Stat(file); err == nil {
			return file
		}
	}
	return ""
}

// onlyForExplore returns a flag that `whitewater test` would refuse, or "". A test
// with --shard=1/2 must still work after somebody has run `whitewater init`.
func (s Search) onlyForExplore() string {
	help, _ := exec.Command(program(), "test", "--help").Output()
	for _, flag := range s.Flags {
		name, _, _ := strings.Cut(flag, "=")
		listed := regexp.MustCompile(`(?m)^  (-. \[ )?` + regexp.QuoteMeta(name) + `\s`)
		if strings.HasPrefix(name, "--") && !listed.Match(help) {
			return name
		}
	}
	return ""
}

// showToCache lists the project's folders, because any of them may hold scenarios or kept failures.
// `go test` then notes the size and time of each file, and runs again after a change.
func showToCache(project string) {
	_ = filepath.WalkDir(project, func(_ string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && (entry.Name() == ".git" || entry.Name() == "whitewater-out") {
			return fs.SkipDir
		}
		return nil
	})
}
