// Package chores takes one lock, in one helper, both often and seldom.
package chores

import (
	"fmt"
	"sync"
	"time"
)

var lock sync.Mutex

// Run prints a line for each stall of at least half a millisecond.
func Run() {
	go func() {
		for ; ; time.Sleep(2 * time.Millisecond) {
			work("frequent")
		}
	}()
	for ; ; time.Sleep(400 * time.Millisecond) {
		work("rare")
	}
}

func work(kind string) {
	began := time.Now()
	lock.Lock()
	defer lock.Unlock()
	if time.Since(began) > time.Millisecond/2 {
		fmt.Println("delayed", kind, "work")
	}
}
