// The things that the simulated disk must do unlike tmpfs.

package main

import (
	"os"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"time"
)

func noteMetadata(*server) {
	for _, name := range []string{"1", "2", "3", "4"} {
		create(name, 0)
	}
	note("listing:", must(must(os.Open(folder)).Readdirnames(0)))
	time.Sleep(time.Second)
	file := create("2", syscall.O_DIRECT)
	check(syscall.Fallocate(int(file.Fd()), 0, 0, 64<<20))
	info := must(file.Stat())
	status := info.Sys().(*syscall.Stat_t)
	note("stat:", status.Dev, status.Ino, info.Size(), info.ModTime().Format(time.DateTime))
	var disk syscall.Statfs_t
	check(syscall.Statfs(folder, &disk))
	note("free GiB:", int64(disk.Bavail)*disk.Bsize>>30)
}

func noteWaits(*server) {
	file, data := create("file", 0), []byte("x")
	descriptor := int(file.Fd())
	waits := func(name string, call func()) {
		began := time.Now()
		call()
		note(name, "waits:", time.Since(began) > 0)
	}
	waits("write", func() { must(file.Write(data)) })
	waits("sync_file_range", func() { check(syscall.SyncFileRange(descriptor, 0, 0, 7)) })
	waits("syncfs", func() { syscall.Syscall(syncfs, file.Fd(), 0, 0) })
	waits("O_DSYNC", func() { must(create("file", syscall.O_DSYNC).Write(data)) })
	waits("O_SYNC", func() { // the second writer waits for the lock of the os.File
		shared, writers := create("file", os.O_SYNC), new(sync.WaitGroup)
		writers.Go(func() { must(shared.Write(data)) })
		writers.Go(func() { must(shared.Write(data)) })
		writers.Wait()
	})

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range 100 {
		must(file.WriteAt(data, 0))
	}
	runtime.ReadMemStats(&after)
	note("allocations for each write:", (after.Mallocs-before.Mallocs)/100)

	hasRun := false
	go func() { hasRun = true }()
	check(syscall.Fdatasync(descriptor))
	note("others go on:", hasRun)

	check(syscall.Flock(descriptor, syscall.LOCK_EX))
	time.AfterFunc(time.Millisecond, func() { file.Close() })
	waits("flock", func() { check(syscall.Flock(int(create("file", 0).Fd()), syscall.LOCK_EX)) })
}

// noteLeftovers gets the real descriptor and the address that the start before it had, whose
// finalizers then run.
func noteLeftovers(*server) {
	file := create("file", 0)
	mapped := must(syscall.Mmap(int(file.Fd()), 0, 1, syscall.PROT_READ, syscall.MAP_SHARED))
	runtime.SetFinalizer(&mapped, func(old *[]byte) { syscall.Munmap(*old) })
	runtime.GC()
	runtime.GC()
	must(file.WriteString("x"))
	maps := string(must(os.ReadFile("/proc/self/maps")))
	note(string(mapped), "mappings:", strings.Count(maps, "/file\n")+strings.Count(maps, "/file "),
		"descriptors:", len(must(os.ReadDir("/proc/self/fd"))))
	time.Sleep(time.Hour)
	runtime.KeepAlive(&mapped)
	runtime.KeepAlive(file)
}
