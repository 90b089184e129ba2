// The user's installation of Go.

package builder

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// knownVersions are those whose runtime the hooks fit, with or without a patch number.
var knownVersions = regexp.MustCompile(`^go1\.(25|26)(\.|$| )`)

type toolchain struct {
	GOROOT, GOVERSION, GOMODCACHE string
}

// findToolchain returns the Go that `go` runs here, which go.mod can choose.
func findToolchain() (toolchain, error) {
	var t toolchain
	settings, err := output(exec.Command("go", "env", "-json"))
	if err == nil {
		err = json.Unmarshal(settings, &t)
	}
	if err != nil {
		return t, err
	}
	return t, t.leaveModuleCache()
}

// leaveModuleCache gives a downloaded toolchain another path, because `go` refuses overlays in its
// module cache.
func (t *toolchain) leaveModuleCache() error {
	if t.GOMODCACHE == "" || !strings.HasPrefix(t.GOROOT, t.GOMODCACHE+"/") {
		return nil
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	link := filepath.Join(cache, "whitewater", "go", strings.ReplaceAll(t.GOROOT, "/", "%"))
	if err := os.MkdirAll(filepath.Dir(link), 0o755); err != nil {
		return err
	}
	if err := os.Symlink(t.GOROOT, link); err != nil && !os.IsExist(err) {
		return err
	}
	t.GOROOT = link
	return nil
}

func (t toolchain) checkVersion() error {
	if knownVersions.MatchString(t.GOVERSION) {
		return nil
	}
	return fmt.Errorf("a Raft with goroutines needs Go 1.25 or 1.26, but this is %s in %s; "+
		"put one of those first on the PATH, or set GOTOOLCHAIN=go1.26.0", t.GOVERSION, t.GOROOT)
}

func (t toolchain) source() string { return filepath.Join(t.GOROOT, "src") }

func (t toolchain) command(arguments ...string) *exec.Cmd {
	command := exec.Command(filepath.Join(t.GOROOT, "bin", "go"), arguments...)
	command.Env = append(os.Environ(), "GOROOT="+t.GOROOT, "GOTOOLCHAIN=local")
	return command
}

// output returns what a command prints, or its complaints as the error.
func output(command *exec.Cmd) ([]byte, error) {
	var complaints bytes.Buffer
	command.Stderr = &complaints
	printed, err := command.Output()
	if err != nil && complaints.Len() > 0 {
		err = fmt.Errorf("%s", bytes.TrimSpace(complaints.Bytes()))
	}
	return printed, err
}
