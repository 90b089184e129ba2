// The parts that are special to Go 1.26 and later.

//go:build go1.26

package runtime

// wwDetach makes a waiter forget its goroutine's stack, and returns its channel.
func wwDetach(waiter *sudog) *hchan {
	waiter.elem.set(nil)
	return waiter.c.get()
}
