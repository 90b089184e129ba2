// Lets an editor and `go vet` compile this package without the changed runtime.

//go:build !whitewater_runtime

package whole

import "os"

// takeOver lets package sim explain that the simulation is missing.
func takeOver(serve func()) { serve() }

func deliver(os.Signal) bool { return false }
