// Counts the executed statements of each function. Go's tool counts those of each block.

package library

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"whitewater/internal/builder"
)

// PrintCoverage prints FILE, LINE, NAME, STATEMENTS, and EXECUTED for each function that has
// statements. out is the folder of a build with coverage, whose program has saved the counters.
func PrintCoverage(to io.Writer, out, counters string) error {
	text, err := os.ReadFile(filepath.Join(out, functionListFile))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s holds no adapter that was built with --coverage", out)
	} else if err != nil {
		return err
	}
	var library functionList
	if err := json.Unmarshal(text, &library); err != nil {
		return err
	}
	profile, err := mergeCounters(counters)
	if err != nil {
		return err
	}
	if err := library.count(profile); err != nil {
		return err
	}
	_, err = io.WriteString(to, library.table())
	return err
}

// mergeCounters returns the counters of all processes, in the format of `go test -coverprofile`.
func mergeCounters(folder string) (profile string, err error) {
	if saved, _ := fs.Glob(os.DirFS(folder), "covcounters.*"); len(saved) == 0 {
		return "", fmt.Errorf("no run has saved its counters in %s", folder)
	}
	ignoreProjectSettings()
	// The tool would split a path at its commas, so it runs in the folder.
	command, err := builder.GoCommand("tool", "covdata", "textfmt", "-i=.", "-o=/dev/stdout")
	if err != nil {
		return "", err
	}
	command.Dir = folder
	printed, err := builder.Output(command)
	if err != nil {
		return "", fmt.Errorf("Go can't read the counters:\n%s", builder.Indent(err.Error()))
	}
	return string(printed), nil
}

// count adds each block of the library to its function. The line for a block of 3 statements that
// ran 7 times is "example.com/raft/log.go:10.2,12.16 3 7".
func (o functionList) count(profile string) error {
	for _, line := range strings.Split(profile, "\n") {
		if !strings.HasPrefix(line, o.Library+"/") {
			continue
		}
		file, numbers, _ := strings.Cut(strings.TrimPrefix(line, o.Library+"/"), ":")
		var begin, end position
		var statements, runs int
		_, err := fmt.Sscanf(numbers, "%d.%d,%d.%d %d %d",
			&begin.Line, &begin.Column, &end.Line, &end.Column, &statements, &runs)
		if err != nil {
			return fmt.Errorf("Go's profile has the unexpected line %q", line)
		}
		if f := o.functionAt(file, begin); f != nil {
			f.statements += statements
			if runs > 0 {
				f.executed += statements
			} else if statements > 0 {
				// A block may begin and end in lines that did run, such as "} else if full {".
				first := begin.Line
				if first < end.Line {
					first++
				}
				for line := first; line == first || line < end.Line; line++ {
					f.missedLines = append(f.missedLines, line)
				}
			}
		}
	}
	return nil
}

// table returns one line for each function that has statements: its file, line, name, statements,
// and executed statements, separated by tabs. On request, its missed lines follow.
func (o functionList) table() string {
	var table strings.Builder
	for _, f := range o.Functions {
		if f.statements == 0 {
			continue
		}
		fmt.Fprintf(&table, "%s\t%d\t%s\t%d\t%d",
			f.File, f.Begin.Line, f.Name, f.statements, f.executed)
		if os.Getenv("WHITEWATER_MISSED_LINES") != "" {
			for _, line := range f.missedLines {
				fmt.Fprintf(&table, "\t%d", line)
			}
		}
		table.WriteString("\n")
	}
	return table.String()
}
