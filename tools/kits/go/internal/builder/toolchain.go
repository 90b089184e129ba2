// The user's installation of Go.

package builder

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// InstallGo is the remedy for a Go that is too old.
const InstallGo = "Install Go from https://go.dev/dl, and put it first on the PATH."

// RequireGo fails if the Go that runs here is older than a version such as "1.25.0". It ignores the
// last number. who is the subject of the message.
func RequireGo(version, who string) error {
	t, err := findToolchain()
	if err != nil { // the go command has probably failed to download that version
		return fmt.Errorf("%s needs Go %s or later:\n%s\n%s",
			who, version, Indent(err.Error()), InstallGo)
	}
	return t.require(minorOf("go"+version), who)
}

// GoCommand returns `go ARGUMENTS` for the Go version that the working directory selects, even if
// the command starts in another folder.
func GoCommand(arguments ...string) (*exec.Cmd, error) {
	t, err := findToolchain()
	return t.command(arguments...), err
}

// toolchain holds the output of `go env` for one installation of Go.
type toolchain struct {
	GOROOT, GOVERSION, GOMODCACHE, GOFLAGS string
}

// findToolchain returns the Go installation that `go` uses in the working directory, where a go.mod
// can choose it.
func findToolchain() (toolchain, error) {
	var t toolchain
	settings, err := Output(exec.Command("go", "env", "-json",
		"GOROOT", "GOVERSION", "GOMODCACHE", "GOFLAGS"))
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

func (t toolchain) require(minor int, who string) error {
	if minorOf(t.GOVERSION) >= minor {
		return nil
	}
	return fmt.Errorf("%s needs Go 1.%d or later, but this is %s in %s.\n%s",
		who, minor, t.GOVERSION, t.GOROOT, InstallGo)
}

var minorVersion = regexp.MustCompile(`go1\.(\d+)`)

// minorOf returns 28 for "go1.28.1", "go1.28rc1", and "devel go1.28-0a1b2c", and 0 for no version.
func minorOf(version string) (minor int) {
	if match := minorVersion.FindStringSubmatch(version); match != nil {
		minor, _ = strconv.Atoi(match[1])
	}
	return minor
}

func (t toolchain) source() string { return filepath.Join(t.GOROOT, "src") }

func (t toolchain) command(arguments ...string) *exec.Cmd {
	command := exec.Command(filepath.Join(t.GOROOT, "bin", "go"), arguments...)
	command.Env = append(os.Environ(), "GOROOT="+t.GOROOT, "GOTOOLCHAIN=local")
	return command
}
