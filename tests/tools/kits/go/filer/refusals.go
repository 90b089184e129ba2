// Calls that must not happen on the simulated disk, or outside of it.

package main

import (
	"os"
	"os/exec"
	"syscall"
	_ "unsafe" // for go:linkname
)

// The assembly behind unix.Sync begins with this call.
//
//go:linkname enterKernel runtime.entersyscall
func enterKernel()

func makeRefusedCall(*server) {
	const writable, shared = syscall.PROT_READ | syscall.PROT_WRITE, syscall.MAP_SHARED
	file := int(create("file", 0).Fd())
	switch os.Args[2] {
	case "mmap":
		syscall.Mmap(file, 0, 1, writable, shared)
	case "mprotect":
		syscall.Mprotect(must(syscall.Mmap(file, 0, 1, syscall.PROT_READ, shared)), writable)
	case "io_uring":
		syscall.Syscall(425, 0, 0, 0)
	case "aio":
		syscall.RawSyscall(syscall.SYS_IO_SETUP, 0, 0, 0)
	case "symlink":
		os.Symlink("file", in("link"))
	case "tmpfile":
		syscall.Open(folder, os.O_RDWR|0x400000|syscall.O_DIRECTORY, 0o600)
	case "exchange":
		renameWith(in("file"), create("other", 0).Name(), 2)
	case "hole":
		syscall.Fallocate(file, 3, 0, 1)
	case "child":
		exec.Command("/bin/true").Run()
	case "chdir":
		os.Chdir(folder)
	case "unknown":
		syscall.Tee(-1, file, 1, 0)
	case "assembly":
		enterKernel()
	}
	note("the call has returned")
}

var openedEarly *os.File

// changeOutside uses a folder that the test has made for it.
func changeOutside(s *server) {
	real := os.Args[2]
	check(os.WriteFile(os.DevNull, []byte("x"), 0))
	check(os.MkdirAll(real, 0o700))
	must(os.ReadFile(real + "/early"))
	note(os.WriteFile(real+"/new", []byte("x"), 0o600))
	note(errorOf(openedEarly.WriteString("x")))
	if s.HasFiles() {
		create("file", 0)
		note(errorOf(os.Create(in(".." + real + "/escaped"))))
		note(os.Rename(in("file"), real+"/moved"))
		note(os.Rename(real+"/early", in("moved")))
		note(os.Link(real+"/early", in("linked")))
		note(os.Mkdir(real+"/folder", 0o700))
		note(os.Truncate(real+"/early", 5))
		note(os.RemoveAll(real + "/early"))
	}
}
