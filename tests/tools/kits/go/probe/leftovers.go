// Waits in every way that Go has, so that a crash has much to clean up.

package main

import (
	"context"
	"iter"
	"runtime"
	"sync"
	"time"

	"whitewater/ww"
)

// Goroutines of all starts wait for these.
var (
	sharedChannel = make(chan int)
	sharedCond    = sync.NewCond(noLock{})
)

type noLock struct{}

func (noLock) Lock()   {}
func (noLock) Unlock() {}

// noteLeftovers counts the goroutines and the objects in the heap at every 100th start.
func noteLeftovers(s *server) {
	if s.ID != 1 {
		return // servers that run at the same time must share nothing
	}
	if s.Incarnation%100 == 0 {
		var memory runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&memory)
		note(s.Incarnation, runtime.NumGoroutine(), memory.HeapObjects)
	}
	sharedCond.Broadcast() // must not wake the goroutine of an earlier start
	for _, wait := range waits(s) {
		go func(wait func()) {
			defer s.Fail("a goroutine has stopped waiting, or a crash ran its deferred call")
			wait()
		}(wait)
	}
}

func waits(s *server) []func() {
	var lock sync.Mutex
	var written, read sync.RWMutex
	var group sync.WaitGroup
	lock.Lock()
	written.Lock()
	read.RLock()
	group.Add(1)
	ctx, cancel := context.WithTimeout(context.Background(), time.Hour)
	time.AfterFunc(time.Hour, cancel)
	next, _ := iter.Pull(func(func(int) bool) { <-ctx.Done() })
	return []func(){lock.Lock, lock.Lock, written.RLock, read.Lock, group.Wait, sharedCond.Wait,
		func() { <-sharedChannel },
		func() { make(chan *server) <- s },
		func() { <-time.NewTicker(time.Hour).C },
		func() { time.Sleep(time.Hour) },
		func() { next() },
		func() { select {} },
		func() {
			select {
			case <-sharedChannel:
			case <-time.After(time.Hour):
			}
		},
		func() { _, _ = s.Call(ctx, s.peer(), ww.Message{Kind: ww.PlainMessage}, time.Hour) },
	}
}
