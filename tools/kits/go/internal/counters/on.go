// Keeps one file of counters for this process.

//go:build whitewater_coverage

package counters

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime/coverage"
	"time"
)

var (
	// process makes the name of the counter file unique. Package sim makes the process ID and random
	// numbers repeat, and also the clock until main begins. So this holds a later, real time.
	process string

	lastFolder string
)

// SaveIn replaces this process's file in a folder, for `go tool covdata`.
func SaveIn(folder string) {
	if process == "" {
		process = fmt.Sprintf("%d.%d", os.Getpid(), time.Now().UnixNano())
	}
	if err := save(folder); err != nil {
		fmt.Fprintln(os.Stderr, "the counters for --coverage can't be saved:", err)
		os.Exit(2)
	}
}

// SaveAgain saves the counters to the folder of the last SaveIn, if there was one. Call it before a
// panic or an exit, so that the coverage of the failing run isn't lost.
func SaveAgain() {
	if lastFolder != "" {
		_ = save(lastFolder) // a complaint would hide why the program ends
	}
}

// save writes this process's coverage counters into a folder. It replaces the process's earlier
// file by a rename, so that nothing counts twice, and a kill leaves no partial file.
func save(folder string) error {
	if folder != lastFolder {
		if err := coverage.WriteMetaDir(folder); err != nil {
			return err
		}
		lastFolder = folder
	}
	var data bytes.Buffer
	if err := coverage.WriteCounters(&data); err != nil {
		return err
	}
	temporary := filepath.Join(folder, "tmp."+process)
	if err := os.WriteFile(temporary, data.Bytes(), 0o644); err != nil {
		return err
	}
	// The name must have the hash of the program, which follows a magic number and a version.
	name := fmt.Sprintf("covcounters.%x.%s", data.Bytes()[8:24], process)
	return os.Rename(temporary, filepath.Join(folder, name))
}
