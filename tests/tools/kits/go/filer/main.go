// A guest that is no Raft, and only makes file calls. It writes its notes to standard error.
//
// usage: filer ACTIVITY [PATH]      Each start of a server does this. PATH is on the real machine.
//
// The activity "linux" needs no Whitewater. It does the same as "calls", but in PATH.
package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"whitewater/sim"
	"whitewater/ww"
)

var folder = sim.Folder

var activities = map[string]func(*server){"calls": func(s *server) { makeCalls(s.Incarnation) },
	"metadata": noteMetadata, "waits": noteWaits, "leftovers": noteLeftovers,
	"faults": noteFaults, "outside": changeOutside, "refused": makeRefusedCall,
	"give-up": giveUp, "overlap": loadDuringPersist, "wrong-read": loadWrongEntry,
	"old-term": keepOldTerm, "file-faults": noteFaultsOfFiles,
	"save":    func(s *server) { s.Save(ww.Save{Term: 1}) },
	"twice":   func(s *server) { s.Recover(nothing) },
	"persist": func(s *server) { check(s.Persist(ww.Save{}, func() error { return nil })) },
}

type server struct {
	*sim.Node
	term uint64
}

func main() {
	switch os.Args[1] {
	case "linux":
		folder = os.Args[2]
		for incarnation := range uint64(3) {
			makeCalls(incarnation + 1)
		}
		return
	case "outside":
		openedEarly = must(os.Create(os.Args[2] + "/early"))
	}
	sim.Main(sim.Adapter{Library: main, Raft: ww.Raft{Name: "filer", FilesOption: "store",
		Supports: ww.SupportsFiles | ww.SupportsShutdown,
		Options:  []ww.Option{{Name: "store", Values: "save files"}}}}, start)
}

func start(n *sim.Node) *server {
	s := &server{Node: n}
	go time.Sleep(time.Millisecond) // a run without any event counts as vacuous
	if os.Args[1] == "starts" {
		recoverDespiteFaults(s)
	} else if n.HasFiles() && os.Args[1] != "forgetful" {
		n.Recover(nothing)
	}
	if activity := activities[os.Args[1]]; activity != nil {
		go activity(s)
	}
	return s
}

func nothing() (ww.Save, error) { return ww.Save{}, nil }

func (s *server) Handle(uint64, ww.Message) (ww.Message, bool) { return ww.Message{}, false }

func (s *server) Propose([]byte) (isRefused bool) { return true }

func (s *server) Status() ww.Status { return ww.Status{Role: ww.Follower, Term: s.term} }

func (s *server) Shutdown() { note("shutdown:", create("closed", 0).Sync()) }

func in(name string) string { return folder + "/" + name }

func create(name string, flags int) *os.File {
	return must(os.OpenFile(in(name), os.O_RDWR|os.O_CREATE|flags, 0o600))
}

func note(words ...any) {
	fmt.Fprint(os.Stderr, strings.ReplaceAll(fmt.Sprintln(words...), folder, ""))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func errorOf[T any](_ T, err error) error { return err }

func check(err error) {
	if err != nil {
		panic(err)
	}
}
