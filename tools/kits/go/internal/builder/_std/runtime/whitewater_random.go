// Random numbers that depend only on the seed, and the order of maps.
//
// A seed must give the same run whether or not it is recorded, and whatever its process has run
// before. But a logger runs only while recording, and a lazy initialization only in the first run
// of a process. So such code must not shift any later choice, and neither may an address.
//
// The runtime gives each start of a server two generators, both seeded from that start's seed:
//
//   - `program` serves math/rand, math/rand/v2, crypto/rand, and the names of temporary files.
//     rand.Seed has no effect. A source from rand.NewSource gives its usual numbers to the server
//     that seeded it. Any other server, as with a package variable, gets numbers from its own
//     `program` instead, so that n1's draws never shift n2's.
//   - `choices` serves the scheduler: the next goroutine, the order in which a select tries its
//     cases, and the order of timers that are due at the same instant.
//
// So one more call of rand.Intn shifts that server's later random numbers, but takes nothing from
// the scheduler's. One more select does shift the scheduler's later choices.
//
// Maps draw from neither generator. Go gives each new map a random seed for its hash function, and
// each `range` a random starting point. Here, both come from wwMapRandom, which only reads the
// state of `choices` and the number of turns. The order of a map thus varies between seeds and
// between turns, which finds code that relies on it. But making or iterating a map changes nothing
// that comes later. The hash function itself is the same on all processors.
//
// That isn't enough for a key that holds a pointer, such as *peer or an interface, because its hash
// depends on an address, which differs between runs. So each assignment to such a key gets a serial
// number. An iterator first lists the keys, sorts them by those numbers, and shuffles them with
// wwMapRandom. It skips keys that are deleted meanwhile, and never visits keys that are added. A
// small map needs no list, because its slots don't depend on hashes. sync.Map always uses a list.
//
// For example, a leader assigns 20 peers to a map[*peer]bool. In one process, the first peer lies
// at a lower address than the second, and in another process at a higher one. Both processes sort
// the keys by their latest assignments, and apply the same shuffle, so both send their heartbeats
// in the same order. A second loop in the same turn gives that order again, unless a select or a
// timer has drawn from `choices` in between. After the goroutine has slept, the shuffle is a new
// one.

package runtime

import (
	"internal/cpu"
	"unsafe"
)

// wwStream is the state of a SplitMix64 generator.
type wwStream uint64

//go:nosplit
func (s *wwStream) next() uint64 {
	*s += 0x9e3779b97f4a7c15
	return wwMix(uint64(*s))
}

//go:nosplit
func wwMix(z uint64) uint64 {
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// wwOutside holds the random state for code that runs outside of any simulated server. That
// includes the initialization of packages, which must be repeatable, too.
var wwOutside struct {
	program    wwStream
	insertions wwInsertions
}

// wwRandom is the source of math/rand and crypto/rand.
//
//go:linkname wwRandom
func wwRandom() uint64 {
	if w := wwOf(getg()); w != nil {
		return w.program.next()
	}
	return wwOutside.program.next()
}

// wwWorldID returns an ID for the caller's simulated server, or 0 outside of any.
//
//go:linkname wwWorldID
func wwWorldID() uint64 {
	if w := wwOf(getg()); w != nil {
		return w.bubble.id
	}
	return 0
}

// wwChoose returns a number below count for a decision of the scheduler, which follows the seed
// within a simulated server.
func wwChoose(count uint32) uint32 {
	if w := wwOf(getg()); w != nil {
		return uint32(w.choices.next() % uint64(count))
	}
	return cheaprandn(count)
}

var wwHashes struct {
	areFixed bool
	keys     uint64 // how many hash keys wwHashKey has returned
}

// wwFixHashes makes maps hash alike on all processors, by turning off AES hashing. It runs just
// before Go chooses the hash function.
func wwFixHashes() {
	cpu.X86.HasAES, cpu.ARM64.HasAES = false, false
	wwHashes.areFixed = true
}

func wwHashKey() uint64 {
	wwHashes.keys++
	return wwMix(wwHashes.keys)
}

// wwMapRandom returns the seed for a map or an iterator. It doesn't advance any generator, because
// a logger or a lazy initialization may use maps in one run of a seed and not in another.
//
//go:nosplit
func wwMapRandom() uint64 {
	if w := wwOf(getg()); w != nil {
		return wwMix(uint64(w.choices) + w.turns)
	}
	return 1
}

// wwInsertions numbers the latest assignment to each key that holds a pointer, by the key's hash.
// That hash depends on an address, so iterators follow these numbers instead.
type wwInsertions struct {
	numbers map[uintptr]uint64
	count   uint64
}

//go:linkname wwNoteInsertion
func wwNoteInsertion(hash uintptr) {
	insertions := &wwOutside.insertions
	if w := wwOf(getg()); w != nil {
		insertions = &w.insertions
	}
	mp := acquirem() // all goroutines outside of simulated servers share the map
	if insertions.numbers == nil {
		insertions.numbers = map[uintptr]uint64{}
	}
	insertions.count++
	insertions.numbers[hash] = insertions.count
	releasem(mp)
}

// wwOrderOfKeys returns the positions of the hashes in the order of an iteration.
//
//go:linkname wwOrderOfKeys
func wwOrderOfKeys(hashes []uintptr) []int {
	numbers, order := make([]uint64, len(hashes)), make([]int, len(hashes))
	w, mp := wwOf(getg()), acquirem()
	for i, hash := range hashes {
		numbers[i], order[i] = wwOutside.insertions.numbers[hash], i
		if w != nil && w.insertions.numbers[hash] != 0 {
			numbers[i] = ^w.insertions.numbers[hash]
		}
	}
	releasem(mp)
	// Use only the order of the numbers. Their values differ between two runs of a seed if a lazy
	// initialization fills a map in just one of them.
	order = wwSorted(order, numbers)
	shuffle := wwStream(wwMapRandom())
	for i := range order {
		other := shuffle.next() % uint64(i+1)
		order[i], order[other] = order[other], order[i]
	}
	return order
}

// wwSorted is a merge sort. The runtime can't import one.
func wwSorted(positions []int, numbers []uint64) []int {
	if len(positions) < 2 {
		return positions
	}
	left := wwSorted(positions[:len(positions)/2], numbers)
	right := wwSorted(positions[len(positions)/2:], numbers)
	merged := make([]int, 0, len(positions))
	for len(left) > 0 && len(right) > 0 {
		if numbers[right[0]] < numbers[left[0]] {
			left, right = right, left
		}
		merged, left = append(merged, left[0]), left[1:]
	}
	return append(append(merged, left...), right...)
}

// wwHashOfAny returns the hash of a key of a sync.Map.
//
//go:linkname wwHashOfAny
func wwHashOfAny(key any) uintptr { return nilinterhash(noescape(unsafe.Pointer(&key)), 0) }
