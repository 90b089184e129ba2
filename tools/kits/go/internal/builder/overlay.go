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

	"whitewater"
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

// addSource lets the Go files in a folder of the kit appear below `to`.
func (o overlay) addSource(folder, to string) error {
	source := whitewater.Source
	return fs.WalkDir(source, folder, func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".go" {
			return err
		}
		data, err := source.ReadFile(name)
		text := string(data)
		if folder != "." { // compilers and vet should name the file as the kit does
			text = "//line /whitewater/" + name + ":1\n" + text
		}
		o[filepath.Join(to, strings.TrimPrefix(name, folder+"/"))] = text
		return err
	})
}

// apply patches a source file in the overlay. It fails and changes nothing unless the patch fits
// exactly one place. It follows code that has moved to another file of its package.
func (o overlay) apply(folder string, h hook) error {
	pattern := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(h.old), "…", ".*"))
	places, err := o.find(pattern, folder, h.files)
	if err == nil && len(places) == 0 {
		places, err = o.find(pattern, folder, filepath.Join(filepath.Dir(h.files), "*.go"))
	}
	if err != nil {
		return err
	} else if len(places) != 1 {
		return fmt.Errorf("%s has %q %d times instead of once",
			filepath.Join(folder, h.files), h.old, len(places))
	}
	text, err := o.read(places[0])
	if err != nil {
		return err
	}
	o[places[0]] = pattern.ReplaceAllString(text, strings.ReplaceAll(h.new, "@", "${0}"))
	return nil
}

// find returns the path of a file once for each match in it. It leaves out tests.
func (o overlay) find(pattern *regexp.Regexp, folder, files string) (places []string, err error) {
	names, err := fs.Glob(os.DirFS(folder), files)
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		path := filepath.Join(folder, name)
		text, err := o.read(path)
		if err != nil {
			return nil, err
		}
		for range pattern.FindAllStringIndex(text, -1) {
			places = append(places, path)
		}
	}
	return places, err
}

// write saves the files in a folder, and returns the flag that names them.
func (o overlay) write(folder string) (flag string, err error) {
	replaced := map[string]string{}
	for path, text := range o {
		replaced[path] = filepath.Join(folder, fmt.Sprint(len(replaced), "_", filepath.Base(path)))
		if err := os.WriteFile(replaced[path], []byte(text), 0o600); err != nil {
			return "", err
		}
		// The go command finds a new standard package only through its module index, which skips
		// recently changed files, so the file must look old. The index also assumes that files of
		// equal age and size are equal, so the age is derived from the text.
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
