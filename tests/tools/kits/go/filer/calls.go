// Calls whose results must be the same as on Linux.

package main

import (
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"math/rand"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"unsafe"
)

var (
	syncfs    = map[string]uintptr{"amd64": 306, "arm64": 267}[runtime.GOARCH]
	renameat2 = map[string]uintptr{"amd64": 316, "arm64": 276}[runtime.GOARCH]
	pwritev2  = map[string]uintptr{"amd64": 328, "arm64": 287}[runtime.GOARCH]
)

// makeCalls ends its second start with a sync of everything, because a power loss follows that.
func makeCalls(incarnation uint64) {
	noteTree()
	usePackageOS()
	writeFromMovingStacks()
	r := &randomCalls{Rand: rand.New(rand.NewSource(int64(incarnation)))}
	for i := range r.open {
		r.open[i] = must(syscall.Open(in("first"), os.O_RDWR|os.O_CREATE, 0o600))
	}
	for range 3000 {
		r.callWithPath()
		r.callWithDescriptor()
	}
	for _, descriptor := range r.open {
		syscall.Close(descriptor)
	}
	if incarnation == 2 && os.Args[1] == "calls" {
		syscall.Sync()
	}
	noteTree()
}

func noteTree() {
	check(filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		data, _ := os.ReadFile(path)
		note("tree:", path, entry.IsDir(), len(data), crc32.ChecksumIEEE(data))
		return err
	}))
}

func usePackageOS() {
	note(os.MkdirAll(folder, 0o700), os.RemoveAll(in("os")), os.MkdirAll(in("os/x/y"), 0o700))
	root := must(os.OpenRoot(in("os")))
	for i := range 300 { // more than one call lists
		check(root.WriteFile(fmt.Sprint("x/y/a-rather-long-name-", i), []byte("hello"), 0o600))
	}
	note(root.Rename("x/y/a-rather-long-name-7", "x/../\"ü\n"), errorOf(root.Create("../out")))
	note(os.Chmod(in("os/x"), 0o700), errorOf(filepath.EvalSymlinks(in("os/x/y"))))
	copied := create("os/copy", 0)
	note(io.Copy(copied, must(root.Open("\"ü\n"))))
	mapped := must(syscall.Mmap(int(copied.Fd()), 0, 5, syscall.PROT_READ, syscall.MAP_SHARED))
	note(copied.WriteAt([]byte("j"), 0))
	note(copied.Close(), string(mapped))
	check(syscall.Munmap(mapped))
	note(errorOf(os.Stat(in("../" + filepath.Base(folder) + "/os/copy"))))
	note(errorOf(os.Stat(in("os/../.."))))
}

// At some depth, it is the observer that makes the stack grow, while a buffer lies in it.
func writeFromMovingStacks() {
	file, done := create("stacks", os.O_TRUNC), make(chan byte)
	for depth := range 200 {
		go func() { done <- echo(int(file.Fd()), depth, byte(depth)) }()
		note(<-done)
	}
}

func echo(descriptor, depth int, value byte) byte {
	if depth > 0 {
		return echo(descriptor, depth-1, value)
	}
	var status syscall.Stat_t
	check(syscall.Stat(in("stacks"), &status))
	data := [2]byte{value}
	must(syscall.Pwrite(descriptor, data[:1], status.Size))
	must(syscall.Pread(descriptor, data[1:], int64(value)))
	return data[1]
}

// randomCalls has few names and descriptors, so that its calls often meet.
type randomCalls struct {
	*rand.Rand
	open [4]int
}

func pick[T any](r *randomCalls, choices ...T) T { return choices[r.Intn(len(choices))] }

func (r *randomCalls) path() string {
	return in(pick(r, "", "", "", "d/", "a/", "d/../", "d/d/") + pick(r, "a", "b", "c", "d"))
}

func (r *randomCalls) keep(descriptor int, err error) error {
	if slot := &r.open[r.Intn(len(r.open))]; err == nil {
		var status syscall.Stat_t
		if check(syscall.Fstat(descriptor, &status)); status.Mode&syscall.S_IFDIR == 0 {
			*slot, descriptor = descriptor, *slot // file systems differ about folders
		}
		syscall.Close(descriptor)
	}
	return err
}

func (r *randomCalls) callWithPath() {
	switch path, other := r.path(), r.path(); r.Intn(12) {
	case 0:
		note("mkdir", path, syscall.Mkdir(path, 0o700))
	case 1:
		note("rmdir", path, syscall.Rmdir(path))
	case 2, 3:
		note("unlink", path, syscall.Unlink(path))
	case 4:
		note("rename", path, other, syscall.Rename(path, other))
	case 5:
		note("rename without replacing", path, other, renameWith(path, other, 1))
	case 6:
		note("link", path, other, syscall.Link(path, other))
	case 7:
		note("truncate", path, syscall.Truncate(path, r.Int63n(9000)))
	case 8:
		note("stat", errorOf(os.Stat(path+pick(r, "", "/", "/."))))
	default:
		flags := pick(r, os.O_RDWR, os.O_RDWR, os.O_RDONLY, os.O_WRONLY) |
			pick(r, 0, os.O_CREATE, os.O_CREATE|os.O_EXCL, syscall.O_DIRECTORY) |
			pick(r, 0, 0, 0, os.O_TRUNC, os.O_APPEND, os.O_SYNC, syscall.O_DSYNC)
		note("open", path, flags, r.keep(syscall.Open(path, flags, 0o600)))
	}
}

func renameWith(from, to string, flags uintptr) syscall.Errno {
	a, b := must(syscall.BytePtrFromString(from)), must(syscall.BytePtrFromString(to))
	_, _, err := syscall.Syscall6(renameat2, 0, uintptr(unsafe.Pointer(a)), 0,
		uintptr(unsafe.Pointer(b)), flags, 0)
	return err
}

func (r *randomCalls) callWithDescriptor() {
	file, offset, data := pick(r, r.open[:]...), r.Int63n(9000), make([]byte, 2+r.Intn(900))
	r.Read(data)
	switch r.Intn(14) {
	case 0:
		note("truncate", syscall.Ftruncate(file, offset))
	case 1:
		note("allocate", syscall.Fallocate(file, uint32(r.Intn(2)), offset, 100))
	case 2:
		note(syscall.Seek(file, offset-1000, r.Intn(3)))
	case 3:
		note("dup", r.keep(syscall.Dup(file)))
	case 4:
		note("dup3", syscall.Dup3(file, pick(r, r.open[:]...), 0))
	case 5:
		_, _, err := syscall.Syscall(syscall.SYS_FCNTL, uintptr(file), syscall.F_SETFL,
			pick[uintptr](r, 0, syscall.O_APPEND))
		note("fcntl", err)
	case 6:
		kind := pick(r, syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_UN)
		note("flock", syscall.Flock(file, kind|syscall.LOCK_NB))
	case 7:
		var status syscall.Stat_t
		err := syscall.Fstat(file, &status)
		note("fstat", err, status.Size, status.Nlink)
	case 8, 9, 10:
		call := pick[uintptr](r, syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_READ,
			syscall.SYS_PREAD64)
		count, _, err := syscall.RawSyscall6(call, uintptr(file), uintptr(unsafe.Pointer(&data[0])),
			uintptr(len(data)), uintptr(offset), 0, 0)
		note("call", call, int(count), err, crc32.ChecksumIEEE(data))
	default:
		const appends = 16 // RWF_APPEND
		call := pick(r, syscall.SYS_WRITEV, syscall.SYS_PWRITEV, pwritev2, syscall.SYS_READV,
			syscall.SYS_PREADV)
		parts := [2]syscall.Iovec{{Base: &data[1], Len: uint64(len(data) - 1)},
			{Base: &data[0], Len: 1}}
		count, _, err := syscall.Syscall6(call, uintptr(file), uintptr(unsafe.Pointer(&parts)), 2,
			uintptr(pick(r, offset, offset, -1)), 0, pick[uintptr](r, 0, appends))
		note("call", call, int(count), err, crc32.ChecksumIEEE(data))
	}
}
