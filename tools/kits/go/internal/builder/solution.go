// Builds the program for a solution of MIT's Raft lab, with no code from the student.

package builder

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// The course's go.mod may name Go 1.15, so the first line allows generic functions.
const labProgram = `//go:build go1.21

package main

import (
	raft %q
	"whitewater/lab"
)

func main() { lab.Recognize(raft.Make, %q) }
`

// endOfTrial leaves out a solution's log. It finds a panic or our own lines, or else the last line,
// as of log.Fatal.
var endOfTrial = regexp.MustCompile(`(?ms)^(panic|fatal error|lab): .*|^[^\n]*\z`)

// BuildLab builds the solution in a folder: first for a trial, and then with the trial's result.
// named has words such as "votedFor=state.vote".
func BuildLab(out, folder string, named []string) error {
	out, err := filepath.Abs(out)
	if err != nil {
		return err
	} else if err := os.Chdir(folder); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "whitewater-lab-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	trial, resultFile := filepath.Join(scratch, "trial"), filepath.Join(scratch, "result")
	if err := compileLab(trial, scratch, ""); err != nil {
		return err
	}
	command := exec.Command(trial, append([]string{resultFile}, named...)...)
	command.Dir = scratch // a solution may write logs of its own
	output, err := command.CombinedOutput()
	fmt.Fprintf(os.Stderr, "%s\n", bytes.TrimSpace(endOfTrial.Find(bytes.TrimSpace(output))))
	if err != nil {
		return err
	}
	result, err := os.ReadFile(resultFile)
	if err != nil {
		return err
	}
	return compileLab(out, scratch, string(result))
}

// compileLab writes a main package for the solution in the working directory, and builds it. An
// empty result gives the program for the trial; otherwise, the program has that trial's result.
func compileLab(out, scratch, result string) error {
	path, err := Output(exec.Command("go", "list", "-e", "."))
	if err != nil {
		return err
	}
	source := filepath.Join(scratch, "main.go")
	text := fmt.Sprintf(labProgram, strings.TrimSpace(string(path)), result)
	if err := os.WriteFile(source, []byte(text), 0o600); err != nil {
		return err
	}
	b, err := Prepare([]string{source}, "")
	if err != nil {
		return err
	}
	defer b.Close()
	b.switchOnDebugLines()
	return b.Compile("-o="+out, source)
}

var debugFunction = regexp.MustCompile(`(func DPrintf\(.*\{\s*if )(Debug( > 0)? \{)`)

// switchOnDebugLines lets the course's DPrintf print in each run that is recorded, so that a report
// has the student's lines even if Debug is false.
func (b *Build) switchOnDebugLines() {
	file, _ := filepath.Abs("util.go")
	if text, err := b.files.read(file); err == nil && debugFunction.MatchString(text) {
		text = debugFunction.ReplaceAllString(text, "${1}whitewaterLab.IsRecorded() || ${2}")
		text += "\nvar _ = whitewaterLab.IsRecorded\n" // that DPrintf may be within a comment
		// The import stays in the line of the package, so that no line number changes.
		b.files[file] = regexp.MustCompile(`(?m)^package \w+`).ReplaceAllString(text,
			`${0}; import whitewaterLab "whitewater/lab"`)
	}
}
