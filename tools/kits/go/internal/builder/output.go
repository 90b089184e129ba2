// Captures and formats the output of other commands.

package builder

import (
	"bytes"
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// Output returns a command's standard output. If it fails, the error has its standard error.
func Output(command *exec.Cmd) ([]byte, error) {
	var complaints bytes.Buffer
	command.Stderr = &complaints
	printed, err := command.Output()
	if err != nil && complaints.Len() > 0 {
		err = fmt.Errorf("%s", bytes.TrimSpace(complaints.Bytes()))
	} else if err != nil {
		err = fmt.Errorf("%s: %v", command.Path, err)
	}
	return printed, err
}

// Indent returns the first lines of a command's error output, indented for quoting in our message.
func Indent(complaints string) string {
	const mostLines = 10
	isProgress := func(line string) bool {
		return strings.HasPrefix(line, "# ") || strings.HasPrefix(line, "go: finding ") ||
			strings.HasPrefix(line, "go: downloading ")
	}
	lines := slices.DeleteFunc(strings.Split(complaints, "\n"), isProgress)
	if len(lines) > mostLines {
		lines = append(lines[:mostLines], "…")
	}
	return "    " + strings.Join(lines, "\n    ")
}
