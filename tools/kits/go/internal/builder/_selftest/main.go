// Tests the patched runtime on a version of Go that the kit hasn't been tested with. A patch can
// apply cleanly there and still not have its effect.
//
// It exits with 1 if the simulation is broken. It also prints its results, which the builder
// compares with those of a second process.
package main

import (
	crypto "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"time"

	_ "whitewater/sim" // makes the builder patch Go's runtime
)

// An activity is one concurrent test program. It passes its results to `see`, in an order that must
// depend only on the seed.
type activity func(see func(any))

var activities = []struct {
	name string
	run  activity
}{
	{"goroutines", together(runtime.Gosched)},
	{"collections", together(runtime.GC)},
	{"timers", together(func() { <-time.After(time.Hour) })},
	{"select", selects},
	{"math/rand", func(see func(any)) { see(rand.Int63()) }},
	{"crypto/rand", randomBytes},
	{"maps of strings", mapOf(func(i int) string { return fmt.Sprint(i) })},
	{"maps of pointers", mapOf(func(int) *int { return new(int) })},
	{"sync.Map", syncMap},
}

func main() {
	for _, activity := range activities {
		results := simulate(1, activity.run)
		expect(simulate(1, activity.run) == results, activity.name+": two runs of one seed differ")
		expect(simulate(2, activity.run) != results, activity.name+": the seed has no effect")
		fmt.Printf("%s: %s\n", activity.name, results)
	}
	expect(simulate(1, sleep) == "1h0m0s ", "the clock isn't simulated")

	interruptions = 0
	simulate(1, useLockAndChannel)
	expect(interruptions == 3, "locks or channels aren't places of interruption")

	before := runtime.NumGoroutine()
	expect(simulate(1, blockForever) == "", "a crash runs deferred calls")
	expect(runtime.NumGoroutine() <= before, "goroutines survive a crash")
	runtime.GC() // this would crash if Kill had left a goroutine half removed
}

func expect(isTrue bool, otherwise string) {
	if !isTrue {
		fmt.Fprintln(os.Stderr, otherwise)
		os.Exit(1)
	}
}

var interruptions int

// simulate runs an activity as a simulated server until no timer is left, and then crashes it.
func simulate(seed uint64, run activity) (results string) {
	world := runtime.NewWorld(seed, func(uintptr) { interruptions++ })
	world.Enter(1)
	go run(func(result any) { results += fmt.Sprint(result, " ") })
	for {
		for world.HasWork() {
			world.RunOne()
		}
		next := world.Leave()
		if next == 0 {
			world.Kill()
			return results
		}
		world.Enter(next)
	}
}

func together(work func()) activity {
	return func(see func(any)) {
		var lock sync.Mutex
		for i := 0; i < 12; i++ {
			go func(i int) {
				work()
				lock.Lock()
				defer lock.Unlock()
				runtime.Gosched()
				see(i)
			}(i)
		}
	}
}

func selects(see func(any)) {
	ready := make(chan int)
	close(ready)
	for i := 0; i < 40; i++ {
		select {
		case <-ready:
			see(1)
		case <-ready:
			see(2)
		}
	}
}

func randomBytes(see func(any)) {
	data := make([]byte, 8)
	_, _ = crypto.Read(data) // it never fails
	see(data)
}

func mapOf[K comparable](key func(int) K) activity {
	return func(see func(any)) {
		values := map[K]int{}
		for i := 0; i < 100; i++ {
			values[key(i)] = i
		}
		for _, value := range values {
			see(value)
		}
	}
}

func syncMap(see func(any)) {
	var values sync.Map
	for i := 0; i < 100; i++ {
		values.Store(new(int), i)
	}
	values.Range(func(_, value any) bool {
		see(value)
		return true
	})
}

func sleep(see func(any)) {
	began := time.Now()
	time.Sleep(time.Hour)
	see(time.Since(began))
}

func useLockAndChannel(func(any)) {
	new(sync.Mutex).Lock()
	channel := make(chan int, 1)
	channel <- 1
	<-channel
}

func blockForever(see func(any)) {
	defer see("deferred")
	var lock sync.Mutex
	lock.Lock()
	go lock.Lock()
	var group sync.WaitGroup
	group.Add(1)
	go group.Wait()
	<-make(chan int)
}
