// Things that must work alike with the pipe and in Whitewater's memory.

package main

import (
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"whitewater/ww"
)

func ownFile() string {
	path, _ := os.Executable()
	return filepath.Base(path)
}

// noteProcess needs Go's handler for SIGSEGV.
func noteProcess(s *server) {
	s.Send(s.peer(), ww.Message{})
	defer func() { note(ownFile(), os.Getenv("GREETING"), len(os.Args), recover() != nil) }()
	runtime.GC()
	var nobody *server
	nobody.inStatus()
}

func insistOnOwnFile() {
	if ownFile() != "probe" {
		panic("this is not my file")
	}
	os.Args[1] = "process"
}

func failSometimes(s *server) {
	s.Send(s.peer(), ww.Message{})
	note(ownFile())
	switch s.Seed % 40 {
	case 0:
		readPastTheEnd(s)
	case 1:
		os.Exit(0)
	case 2:
		panic(syscall.Kill(os.Getpid(), syscall.SIGKILL))
	case 3:
		s.matchIndex = make([]uint64, 99) // so Whitewater ends the program
	}
}

func sleepInKernel(*server) {
	var pipe [2]int
	_ = syscall.Pipe(pipe[:])
	for {
		_, _ = syscall.Read(pipe[0], make([]byte, 1))
	}
}
