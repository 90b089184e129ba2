// Iterates over maps whose keys hold pointers in an order that doesn't depend on addresses.

package maps

import (
	"internal/abi"
	"unsafe"
)

//go:linkname wwNoteInsertion runtime.wwNoteInsertion
func wwNoteInsertion(hash uintptr)

//go:linkname wwOrderOfKeys runtime.wwOrderOfKeys
func wwOrderOfKeys(hashes []uintptr) []int

// wwOrdered is the globalDepth of an Iter that follows a list of keys. The compiler knows the size
// of an Iter, so it can't get a field of its own.
const wwOrdered = 255

func wwHoldsPointers(key *abi.Type) bool { return key.Pointers() && key.Kind() != abi.String }

// wwAssigns records an assignment to a key that holds pointers, which sets its place in iterations.
func wwAssigns(typ *abi.Type, hash func(unsafe.Pointer, uintptr) uintptr, key unsafe.Pointer) {
	if wwHoldsPointers(typ) {
		wwNoteInsertion(hash(key, 0))
	}
}

// wwListKeys gives the iterator a list of the keys in a repeatable order, if they hold pointers.
// Init calls it last. A small map needs no list, because its slots don't depend on hashes.
func (it *Iter) wwListKeys() {
	if it.m.dirLen <= 0 || !wwHoldsPointers(it.typ.Key) {
		return
	}
	var keys []unsafe.Pointer
	var hashes []uintptr
	for it.Next(); it.key != nil; it.Next() {
		key := newobject(it.typ.Key)
		typedmemmove(it.typ.Key, key, it.key)
		keys, hashes = append(keys, key), append(hashes, it.typ.Hasher(key, 0))
	}
	list := new([]unsafe.Pointer)
	for _, position := range wwOrderOfKeys(hashes) {
		*list = append(*list, keys[position])
	}
	it.globalDepth, it.group.data = wwOrdered, unsafe.Pointer(list)
}

// wwFollowsList does the work of Next if there is a list. It leaves out the keys that were added
// meanwhile, as the language allows.
func (it *Iter) wwFollowsList() bool {
	if it.globalDepth != wwOrdered {
		return false
	}
	list := (*[]unsafe.Pointer)(it.group.data)
	for it.key, it.elem = nil, nil; it.key == nil && len(*list) > 0; *list = (*list)[1:] {
		it.key, it.elem, _ = it.m.getWithKey(it.typ, (*list)[0])
	}
	return true
}
