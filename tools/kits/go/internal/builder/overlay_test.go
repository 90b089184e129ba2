// Tests that hooks change exactly the place that they name.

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
	for _, patch := range []hook{{"*.go", "func a(…{", "@ first();"}, {"one.go", "(y int)", "()"}} {
		if err := files.apply(folder, patch); err != nil {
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
		{"three.go", "func a(", ""}: "2 times",
		{"one.go", "int) {", ""}:    "2 times",
		{"*.go", "func a(", ""}:     "2 times",
	} {
		files := overlay{}
		err := files.apply(folder, wrong)
		if err == nil || len(files) > 0 || !strings.Contains(err.Error(), words) {
			t.Errorf("%q: got %v instead of %q", wrong, err, words)
		}
	}
}

func TestHooksFitThisGoAndAddNoLine(t *testing.T) {
	installed, err := findToolchain()
	if err != nil {
		t.Fatal(err)
	} else if err := installed.require(oldestGo, "this test"); err != nil {
		t.Skip(err)
	}
	files := overlay{}
	for _, patch := range append(append([]hook{hookForCoverage}, hooks...), hooksForSpeed...) {
		if err := files.apply(installed.source(), patch); err != nil {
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

func TestHookFollowsCodeToAnotherFile(t *testing.T) {
	folder, files := folderWith(t, "new.go", "new_test.go"), overlay{}
	if err := files.apply(folder, hook{"old.go", "func a(", "func c("}); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(files[filepath.Join(folder, "new.go")], "func c(") {
		t.Errorf("the overlay has %q", files)
	}
}

func TestOnlyAnOldGoIsRefusedForItsVersion(t *testing.T) {
	for version, isRefused := range map[string]bool{
		"go1.3": true, "go1.19.8": true, "go1.26.9": true,
		"go1.27": false, "go1.27.3 X:nodwarf5": false, "go1.28rc1": false, "devel go1.30-0a": false,
	} {
		err := toolchain{GOVERSION: version}.require(oldestGo, "it")
		if (err != nil) != isRefused || isRefused && !strings.Contains(err.Error(), version) {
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
