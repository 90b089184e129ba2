// Tests that hooks change exactly the place that they name, and only in a known Go.

package builder

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const original = "func a(x int) {\n}\nfunc b(y int) {\n}\n"

func folderWith(t *testing.T, names ...string) string {
	folder := t.TempDir()
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(original), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

func TestHooksAddUpAndLeaveTheFileAlone(t *testing.T) {
	folder, files := folderWith(t, "one.go"), overlay{}
	for _, each := range []hook{{"*.go", "func a(…{", "@ first();"}, {"one.go", "(y int)", "()"}} {
		if err := files.apply(folder, each); err != nil {
			t.Fatal(err)
		}
	}
	path := filepath.Join(folder, "one.go")
	if files[path] != "func a(x int) { first();\n}\nfunc b() {\n}\n" {
		t.Errorf("the overlay has %q", files[path])
	}
	if text, _ := os.ReadFile(path); string(text) != original {
		t.Errorf("the file has %q", text)
	}
}

func TestHookMustFitExactlyOnce(t *testing.T) {
	folder := folderWith(t, "one.go", "two.go")
	for wrong, words := range map[hook]string{
		{"one.go", "func c(", ""}:   "0 times",
		{"one.go", "func .(", ""}:   "0 times",
		{"one.go", "x int…y", ""}:   "0 times",
		{"three.go", "func a(", ""}: "0 times",
		{"one.go", "int) {", ""}:    "2 times",
		{"*.go", "func a(", ""}:     "2 times",
	} {
		err := overlay{}.apply(folder, wrong)
		if err == nil || !strings.Contains(err.Error(), words) {
			t.Errorf("%q: got %v instead of %q", wrong, err, words)
		}
	}
}

func TestHooksFitThisGoAndAddNoLine(t *testing.T) {
	installed, err := findToolchain()
	if err != nil {
		t.Fatal(err)
	} else if err := installed.checkVersion(); err != nil {
		t.Skip(err)
	}
	files := overlay{}
	for _, each := range hooks {
		if err := files.apply(installed.source(), each); err != nil {
			t.Error(err)
		}
	}
	for path, changed := range files {
		text, _ := os.ReadFile(path)
		if strings.Count(changed, "\n") != strings.Count(string(text), "\n") {
			t.Errorf("the lines of %s have moved", path)
		}
	}
}

func TestOnlyKnownVersionsGetTheHooks(t *testing.T) {
	for _, version := range []string{"go1.25", "go1.25.10", "go1.26.0", "go1.26.3 X:nodwarf5"} {
		if err := (toolchain{GOVERSION: version}).checkVersion(); err != nil {
			t.Error(err)
		}
	}
	for _, version := range []string{"go1.19.8", "go1.24.9", "go1.27.0", "go1.26rc1", "go1.250"} {
		err := toolchain{GOVERSION: version}.checkVersion()
		if err == nil || !strings.Contains(err.Error(), version) {
			t.Errorf("%s: got %v", version, err)
		}
	}
}

func TestDownloadedToolchainGetsAPathOutsideTheModuleCache(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	root := folderWith(t, "one.go")
	for build := 0; build < 2; build++ {
		downloaded := toolchain{GOROOT: root, GOMODCACHE: filepath.Dir(root)}
		if err := downloaded.leaveModuleCache(); err != nil {
			t.Fatal(err)
		}
		text, _ := os.ReadFile(filepath.Join(downloaded.GOROOT, "one.go"))
		if strings.HasPrefix(downloaded.GOROOT, root) || string(text) != original {
			t.Errorf("%s has %q", downloaded.GOROOT, text)
		}
	}
}
