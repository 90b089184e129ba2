// Takes the place of real_stores.go if those stores don't compile with the library, because it is
// too old, or is a fork with another name.

//go:build raft11 || saveonly

package main

import (
	"errors"

	"whitewater/sim"
)

const storeNames = "save"

var storeCode []any

func openStore(*sim.Node) (store, error) { return nil, errors.ErrUnsupported }
