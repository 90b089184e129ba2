// A store that meets the faults of its disk, and says what it reads.

package main

import (
	"errors"
	"log"
	"os"
	"time"

	"whitewater/ww"
)

// noteFaults makes its calls after the scenario has broken the disk.
func noteFaults(*server) {
	file := create("file", 0)
	must(file.WriteString("abc"))
	time.Sleep(time.Second)
	for _, round := range []string{"first", "second"} {
		must(file.Seek(1, 0))
		count, err := file.WriteString("1234")
		note(round, "write:", count, err)
		note(round, "read:", errorOf(file.ReadAt(make([]byte, 1), 0)))
		note(round, "sync:", file.Sync())
	}
	note("grow:", file.Truncate(9), "shrink:", file.Truncate(2))
	note("create:", errorOf(os.Create(in("new"))))
}

// noteFaultsOfFiles makes each call three times on each of some files, within one event, after the
// scenario has broken the disk. It notes "x" for each call that fails.
func noteFaultsOfFiles(*server) {
	check(os.Mkdir(in("wal"), 0o700))
	var files []*os.File
	for _, name := range []string{"other", "wal/log", "renamed", "linked", "wal/removed"} {
		files = append(files, create(name, 0))
		must(files[len(files)-1].WriteString("abc"))
	}
	check(os.Rename(in("renamed"), in("wal/new")))
	check(os.Link(in("linked"), in("wal/link")))
	check(os.Link(in("linked"), in("latest")))
	check(os.Remove(in("wal/removed")))
	time.Sleep(time.Second)
	marks := map[bool]string{false: ".", true: "x"}
	for _, file := range files {
		var writes, reads string
		for range 3 {
			writes += marks[errorOf(file.WriteAt([]byte("d"), 0)) != nil]
			reads += marks[errorOf(file.ReadAt(make([]byte, 1), 0)) != nil]
		}
		note(file.Name(), "writes", writes, "reads", reads)
	}
}

func recoverDespiteFaults(s *server) {
	file, data := create("file", 0), []byte("x")
	must(file.Write(data))
	s.Recover(func() (ww.Save, error) { return ww.Save{}, errorOf(file.ReadAt(data, 0)) })
	note("start", s.Incarnation, errorOf(file.ReadAt(data, 0)), file.Sync(), file.Sync())
}

func giveUp(s *server) {
	note("start", s.Incarnation)
	file := create("file", 0)
	time.Sleep(time.Second)
	err := errorOf(file.WriteString("x"))
	go note("a goroutine has survived")
	switch os.Args[2] {
	case "halt":
		s.Halt(errors.New("no more"))
	case "panic":
		panic(errors.Join(errors.New("no more"), err))
	case "exit":
		os.Exit(1)
	case "fatal":
		log.Fatal(err)
	case "bug":
		note(os.Args[9])
	}
}

// keepOldTerm goes on in term 0 when it can't write term 1. Later, it halts right after a promise.
func keepOldTerm(s *server) {
	time.Sleep(time.Second)
	file := create("term", 0)
	note(s.Persist(ww.Save{Term: 1}, file.Sync))
	time.Sleep(time.Millisecond)
	note(s.Persist(ww.Save{Term: 2}, file.Sync))
	s.term = 2
	s.Halt(errors.New("no more"))
}

var entry = ww.Entry{Term: 1, Kind: ww.Noop}

func (s *server) append(index uint64) {
	s.term = 1
	check(s.Persist(ww.Save{Term: 1, FirstIndex: index, Entries: []ww.Entry{entry}},
		create("log", 0).Sync))
}

// loadDuringPersist finds nothing, which was right when its read began.
func loadDuringPersist(s *server) {
	go s.append(1)
	s.Load(1, func() (*ww.Entry, error) {
		time.Sleep(time.Second)
		return nil, nil
	})
	s.Load(1, func() (*ww.Entry, error) { return &entry, nil })
	note("loaded")
}

func loadWrongEntry(s *server) {
	s.append(1)
	s.Load(1, func() (*ww.Entry, error) { return &ww.Entry{Term: 2, Kind: ww.Noop}, nil })
}
