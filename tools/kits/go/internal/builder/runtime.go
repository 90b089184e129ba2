// Patches Go's runtime for package sim, and runs a self-test if the version of Go is untested.

package builder

import (
	"bytes"
	"context"
	_ "embed" // for go:embed
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// The minor versions of Go 1 with which we have tested the simulation
const oldestGo, newestGo = 27, 27

//go:embed _selftest/main.go
var selfTest []byte

// changeRuntime adds the simulation to Go's runtime, for this build only. With a Go that is newer
// than all we know, the hooks may apply and still not work, so it then runs a self-test.
func (b *Build) changeRuntime() error {
	if err := b.toolchain.require(oldestGo, "a Raft with goroutines"); err != nil {
		return err
	}
	b.tags += ",whitewater_runtime"
	if err := b.files.addSource("internal/builder/_std", b.toolchain.source()); err != nil {
		return err
	}
	err := b.applyHooks()
	if err == nil && minorOf(b.toolchain.GOVERSION) > newestGo {
		err = b.testRuntime()
	}
	if err != nil {
		return fmt.Errorf("%s can't simulate goroutines, because %v\n"+
			"Use Go 1.%d, for example with GOTOOLCHAIN=go1.%[3]d.0, or update Whitewater.",
			b.toolchain.GOVERSION, err, newestGo)
	}
	return nil
}

// applyHooks applies all patches. Its error lists every one that doesn't apply, so that a single
// attempt shows all that a new version of Go needs.
func (b *Build) applyHooks() error {
	var failures []string
	for _, patch := range hooks {
		if err := b.files.apply(b.toolchain.source(), patch); err != nil {
			failures = append(failures, err.Error())
		}
	}
	if len(failures) > 0 {
		return fmt.Errorf("these hooks don't fit its source:\n%s",
			Indent(strings.Join(failures, "\n")))
	}
	for _, patch := range hooksForSpeed {
		_ = b.files.apply(b.toolchain.source(), patch)
	}
	return nil
}

// testRuntime runs the self-test in two processes, because Go seeds its maps once for each.
func (b *Build) testRuntime() error {
	program := filepath.Join(b.folder, "selftest")
	if err := os.WriteFile(program+".go", selfTest, 0o600); err != nil {
		return err
	}
	if err := b.Compile("-o", program, program+".go"); err != nil {
		return fmt.Errorf("its runtime doesn't compile with our changes:\n%s", Indent(err.Error()))
	}
	limit, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var results [2][]byte
	for i := range results {
		var err error
		if results[i], err = Output(exec.CommandContext(limit, program)); err != nil {
			return fmt.Errorf("the self-test fails:\n%s", Indent(err.Error()))
		}
	}
	for _, line := range bytes.SplitAfter(results[0], []byte("\n")) {
		if !bytes.Contains(results[1], line) {
			name, _, _ := bytes.Cut(line, []byte(":"))
			return fmt.Errorf("the self-test fails:\n    %s: two processes differ", name)
		}
	}
	return nil
}
