// Prints what a server can learn of its machine, also while its packages are initialized.

package main

import (
	"crypto/rand"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"
	"weak"

	"whitewater/whole"
)

var (
	starts int
	lock   sync.Mutex // each start takes it, and keeps it

	name, born     = rand.Text(), time.Now()
	_, procError   = os.ReadFile("/proc/self/stat")
	_, socketError = syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	ticker         = time.NewTicker(10 * time.Millisecond)
	numbers        = make(chan int)
)

func init() {
	go func() {
		for i := 0; ; i++ {
			numbers <- i
		}
	}()
	<-numbers
}

func printFacts(m *whole.Machine) {
	starts++
	fmt.Println("variables:", starts, lock.TryLock())
	<-ticker.C
	fmt.Println("from init:", <-numbers, procError, socketError != nil)
	fmt.Fprint(os.Stderr, "a line ")
	fmt.Fprintln(os.Stderr, "in two parts")

	host, _ := os.Hostname()
	folder, _ := os.Getwd()
	root, _ := os.Stat("/")
	var disk syscall.Statfs_t
	_ = syscall.Statfs("/", &disk)
	fmt.Println("machine:", host, folder, runtime.NumCPU(), root.ModTime().Year(), disk.Bfree)

	before := time.Now()
	if m.IsRecorded {
		slog.New(slog.NewTextHandler(os.Stdout, nil)).Info("this must change nothing")
	}
	<-numbers
	fmt.Println("the clock creeps:", time.Now().After(before))
	fmt.Println("sees the collector:", seesCollector())

	// The file brings these into the fingerprint.
	drawn := fmt.Sprint(name, " ", born.UnixNano(), time.Now().UnixNano(), os.Getpid(), unsteady())
	fmt.Println("drawn:", drawn)
	fmt.Println("written:", os.WriteFile("facts", []byte(drawn), 0o600))
}

func seesCollector() bool {
	hasRun, pointer := false, weak.Make(new([64]byte))
	runtime.SetFinalizer(new([64]byte), func(any) { hasRun = true })
	runtime.AddCleanup(new([64]byte), func(int) { hasRun = true }, 0)
	for range 3 {
		runtime.GC()
	}
	return hasRun || pointer.Value() == nil
}

// unsteady returns what differs between any two real processes.
func unsteady() []any {
	var usage syscall.Rusage
	var system syscall.Sysinfo_t
	var memory runtime.MemStats
	var random [4]byte
	_, _ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage), syscall.Sysinfo(&system)
	runtime.ReadMemStats(&memory)
	device, _ := os.Open("/dev/urandom")
	if _, err := device.Read(random[:]); err != nil {
		panic(err)
	}
	order := slices.Collect(maps.Keys(maps.Collect(slices.All(make([]int, 12)))))
	return []any{usage.Utime, system.Freeram, memory.Alloc, random, order}
}
