// The files that replace others for one build, as `go build -overlay` wants them.

package builder

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// overlay holds the text of each file that is added or changed.
type overlay map[string]string

func (o overlay) read(path string) (string, error) {
	if text, ok := o[path]; ok {
		return text, nil
	}
	text, err := os.ReadFile(path)
	return string(text), err
}

// addTree lets the Go files below `from` appear below `to`.
func (o overlay) addTree(from, to string) error {
	return filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".go" {
			return err
		}
		text, err := os.ReadFile(path)
		// The directive lets stacks and compilers name the real file.
		o[to+strings.TrimPrefix(path, from)] = "//line " + path + ":1\n" + string(text)
		return err
	})
}

// apply fails unless the hook fits exactly one place.
func (o overlay) apply(folder string, h hook) error {
	pattern := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(h.old), "…", ".*"))
	replacement := strings.ReplaceAll(h.new, "@", "${0}")
	paths, err := fs.Glob(os.DirFS(folder), h.files)
	if err != nil {
		return err
	}
	places := 0
	for _, path := range paths {
		path = filepath.Join(folder, path)
		text, err := o.read(path)
		if err != nil {
			return err
		}
		if found := len(pattern.FindAllStringIndex(text, -1)); found > 0 {
			places += found
			o[path] = pattern.ReplaceAllString(text, replacement)
		}
	}
	if places != 1 {
		return fmt.Errorf("%s has %q %d times instead of once, so it isn't the file that we know",
			filepath.Join(folder, h.files), h.old, places)
	}
	return nil
}

// write saves the files in a folder, and returns the flag that names them.
func (o overlay) write(folder string) (flag string, err error) {
	replaced := map[string]string{}
	for path, text := range o {
		replaced[path] = filepath.Join(folder, fmt.Sprint(len(replaced), "_", filepath.Base(path)))
		if err := os.WriteFile(replaced[path], []byte(text), 0o600); err != nil {
			return "", err
		}
		// `go` sees a new standard package only through its index, which skips recent files. The
		// index takes files of equal age and size for equal, so the age depends on the text.
		age := time.Unix(int64(crc32.ChecksumIEEE([]byte(text))>>2), 0)
		if err := os.Chtimes(replaced[path], age, age); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return "", err
	}
	name := filepath.Join(folder, "overlay.json")
	return "-overlay=" + name, os.WriteFile(name, list, 0o600)
}
