// Tests how blocks are assigned to functions, and how failed downloads are told apart.

package library

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestBlocksCountForTheDeclarationAroundThem(t *testing.T) {
	const source = `package raft
func (q *queue[T]) push() {
	var later = func() { a(); b() }
}
func a() { b() }; func b() { a() }
var now = func() { a() }
func empty() {}
`
	const profile = `mode: atomic
example.com/raft/log/q.go:2.27,3.21 1 9
example.com/raft/log/q.go:3.21,3.33 2 0
example.com/raft/log/q.go:5.10,5.17 1 0
example.com/raft/log/q.go:5.28,5.35 1 4
example.com/raft/log/q.go:6.18,6.25 1 1
example.com/raft/log/q.go:7.15,7.16 0 1
example.com/raft-store/log/q.go:2.27,3.21 1 9
`
	path := filepath.Join(t.TempDir(), "q.go")
	if err := os.WriteFile(path, []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	library := functionList{Library: "example.com/raft"}
	if err := library.add("log/q.go", path); err != nil {
		t.Fatal(err)
	}
	if err := library.count(profile); err != nil {
		t.Fatal(err)
	}
	const expected = "log/q.go\t2\tqueue.push\t3\t1\n" +
		"log/q.go\t5\ta\t1\t0\n" +
		"log/q.go\t5\tb\t1\t1\n" +
		"log/q.go\t6\tnow\t1\t1\n"
	if table := library.table(); table != expected {
		t.Errorf("got\n%s", table)
	}
}

func TestOnlyAnAnswerOfTheProxyMeansThatAVersionIsMissing(t *testing.T) {
	const address = "https://example.com/raft/@v/v9.info"
	for complaint, cause := range map[string]string{
		"reading " + address + ": 404 Not Found":      "has no version",
		"invalid version: unknown revision 0a1b2c3":   "has no version",
		"reading " + address + ": 403 Forbidden":      "doesn't serve",
		"reading " + address + ": 502 Bad Gateway":    "can't download",
		`invalid version: Get "` + address + `": EOF`: "can't download",
		"requires go >= 1.99 (running go 1.26.0)":     "needs a newer Go",
	} {
		message := new(job).explainVersion(errors.New(complaint)).Error()
		if !strings.Contains(message, cause) || !strings.Contains(message, complaint) {
			t.Errorf("expected %q, but got: %s", cause, message)
		}
	}
}
