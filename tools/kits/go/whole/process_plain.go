// Lets an editor and `go vet` compile this package without the changed runtime.

//go:build !whitewater_runtime

package whole

import "os"

// takeOver just calls serve, in which package sim reports that this build lacks the simulation.
func takeOver(serve func()) { serve() }

func deliver(os.Signal) bool { return false }
