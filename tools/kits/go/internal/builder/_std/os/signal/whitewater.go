// Gives a server that runs under package whole only simulated signals, and no real ones.

package signal

import (
	"os"
	"runtime"
)

func wwIsWhole() bool { return runtime.IsWhole() }

// Deliver passes a signal to the channels that wait for it, and returns false if there are none.
func Deliver(signal os.Signal) bool {
	isAwaited := handlers.ref[signum(signal)] > 0
	process(signal)
	return isAwaited
}
