// Uses each part of Go whose results usually differ between two runs.

package main

import (
	"context"
	crypto "crypto/rand"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"log"
	"math/rand"
	rand2 "math/rand/v2"
	"os"
	"reflect"
	"runtime"
	"sync"
	"time"
	"uuid"

	"whitewater/ww"
)

// A source passes its results to see, in the order in which it gets them.
type source func(see func(any))

var sources = []struct {
	name string
	run  source
}{
	{"select", selects}, {"goroutines", together(func(int) {})}, {"timers", timers},
	{"gosched", together(func(int) { runtime.Gosched() })},
	{"mutex", mutex}, {"cond", cond}, {"context", contexts}, {"pool", pool},
	{"rand", draws(func() int64 { rand.Seed(1); return rand.Int63() })},
	{"rand.Read", func(see func(any)) { data := make([]byte, 3); rand.Read(data); see(data) }},
	{"rand/v2", draws(rand2.Int64)},
	{"crypto/rand", func(see func(any)) { see(crypto.Text()) }},
	{"getrandom", getrandom}, {"/dev/urandom", readDevice},
	{"uuid-7", func(see func(any)) { see(uuid.NewV7()) }},
	{"process-id", func(see func(any)) { see(os.Getpid()) }},
	{"time-of-init", func(see func(any)) { see(time.Since(born)) }},
	{"shared-source", func(see func(any)) { see(sharedSource.Int63()) }},
	{"clock-as-seed", func(see func(any)) { see(rand.NewSource(time.Now().UnixNano()).Int63()) }},
	{"strings-9", mapOf(9, text)}, {"strings-100", mapOf(100, text)},
	{"strings-2000", mapOf(2000, text)},
	{"pointers-9", mapOf(9, pointer)}, {"pointers-100", mapOf(100, pointer)},
	{"pointers-2000", mapOf(2000, pointer)},
	{"channels", mapOf(100, func(int) chan int { return make(chan int) })},
	{"pairs", mapOf(100, func(i int) [2]*int { return [2]*int{pointer(i), nil} })},
	{"reflect", reflectedMap},
	{"sync.Map-strings", syncMapOf(text)}, {"sync.Map-pointers", syncMapOf(pointer)},
}

var (
	sharedSource = rand.New(rand.NewSource(time.Now().UnixNano()))
	sharedPool   sync.Pool
	garbage      []byte
)

// noteOrders notes a digest for each source, and sends it, so that the fingerprint has it too.
func noteOrders(s *server) {
	for _, source := range sources {
		digest := fnv.New32()
		source.run(func(result any) {
			fmt.Fprintln(digest, result)
			garbage = make([]byte, 200)
			if s.IsRecorded {
				logLikeALibrary(result)
			}
		})
		note(source.name, s.Seed, digest.Sum32())
		s.Send(s.peer(), ww.Message{Kind: ww.PlainMessage, Index: uint64(digest.Sum32())})
	}
	note("recorded", s.IsRecorded)
}

// logLikeALibrary uses locks, pools, maps, and memory that a run without a log doesn't use.
func logLikeALibrary(result any) {
	line, _ := json.Marshal(map[string]any{"result": result, "more": new(int)})
	if len(line)%8 == 0 {
		log.Printf("%s", line)
	}
}

// together runs 20 goroutines, which do their work and then show their number.
func together(work func(i int)) source {
	return func(see func(any)) {
		var all sync.WaitGroup
		for i := 0; i < 20; i++ {
			all.Add(1)
			go func(i int) {
				defer all.Done()
				work(i)
				see(i)
			}(i)
		}
		all.Wait()
	}
}

func draws(next func() int64) source {
	return func(see func(any)) {
		first := next()
		if see(first); next() == first {
			panic("two random numbers in a row are equal")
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

func timers(see func(any)) {
	together(func(int) { <-time.After(time.Millisecond) })(see)
	together(func(int) { time.Sleep(time.Millisecond) })(see)
	for i := 0; i < 20; i++ {
		i := i
		time.AfterFunc(time.Millisecond, func() { see(i) })
	}
	time.Sleep(2 * time.Millisecond)
}

// mutex lets goroutines wait for so long that the lock becomes fair.
func mutex(see func(any)) {
	var lock sync.Mutex
	together(func(i int) {
		for round := 0; round < 3; round++ {
			lock.Lock()
			see(i)
			time.Sleep(300 * time.Microsecond)
			lock.Unlock()
		}
	})(see)
}

func cond(see func(any)) {
	changed, waiting := sync.NewCond(new(sync.Mutex)), 0
	together(func(int) {
		changed.L.Lock()
		defer changed.L.Unlock()
		if waiting++; waiting < 20 {
			changed.Wait()
		}
		changed.Broadcast()
	})(see)
}

// contexts depends on a map of children, whose keys are pointers within interfaces.
func contexts(see func(any)) {
	parent, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	time.AfterFunc(100*time.Millisecond, cancel)
	together(func(int) {
		child, cancel := context.WithCancel(parent)
		defer cancel()
		<-child.Done()
	})(see)
}

// pool leaves items behind, which no other server may find.
func pool(see func(any)) {
	if sharedPool.Get() != nil {
		panic("the pool has an item of another server")
	}
	together(func(i int) { sharedPool.Put(i) })(func(any) {})
	for i := 0; i < 15; i++ {
		see(sharedPool.Get())
	}
	sharedPool.Put(-1)
	for i := 0; i < 10; i++ {
		see(sharedPool.Get())
	}
	sharedPool.Put(-2)
}

func text(i int) string { return fmt.Sprint("key ", i) }

func pointer(i int) *int { return &i }

// mapOf also changes the map during an iteration, and panics unless that follows the language.
func mapOf[Key comparable](size int, newKey func(int) Key) source {
	return func(see func(any)) {
		numbers, keys := map[Key]int{}, make([]Key, size)
		for i := range keys {
			keys[i] = newKey(i)
			numbers[keys[i]] = i
		}
		visits := 0
		for key, i := range numbers {
			if see(i); keys[i] != key {
				panic("a key has the value of another")
			}
			visits++
			delete(numbers, keys[size-1-i])
		}
		if visits != (size+1)/2 {
			panic(fmt.Sprint("visited ", visits, " of ", size, " keys instead of one of each pair"))
		}
	}
}

func reflectedMap(see func(any)) {
	numbers := reflect.ValueOf(map[any]int{})
	for i := 0; i < 100; i++ {
		numbers.SetMapIndex(reflect.ValueOf(pointer(i)), reflect.ValueOf(i))
	}
	for iterator := numbers.MapRange(); iterator.Next(); {
		see(iterator.Value().Int())
	}
}

func syncMapOf[Key any](newKey func(int) Key) source {
	return func(see func(any)) {
		var numbers sync.Map
		for i := 0; i < 99; i += 3 {
			numbers.Store(newKey(i), i)
			numbers.LoadOrStore(newKey(i+1), i+1)
			numbers.Swap(newKey(i+2), i+2)
		}
		visits := 0
		numbers.Range(func(_, i any) bool {
			see(i)
			visits++
			return true
		})
		if visits != 99 {
			panic(fmt.Sprint("visited ", visits, " of 99 keys"))
		}
	}
}
