// Random numbers that depend only on the seed, and the order of maps.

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
	all := &wwOutside.insertions
	if w := wwOf(getg()); w != nil {
		all = &w.insertions
	}
	mp := acquirem() // all goroutines outside of simulated servers share the map
	if all.numbers == nil {
		all.numbers = map[uintptr]uint64{}
	}
	all.count++
	all.numbers[hash] = all.count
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
