// The stores that write real files. To test your own, add it to each of the three lists here.

//go:build !raft11 && !saveonly

package main

import (
	"fmt"

	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	wal "github.com/hashicorp/raft-wal"
	"go.etcd.io/bbolt"

	"whitewater/sim"
)

// storeNames are the values of the option `store`.
const storeNames = "save bolt wal bolt-nosync"

// storeCode names the stores' packages by one function each, so that the simulation may pause
// goroutines in them.
var storeCode = []any{raftboltdb.New, bbolt.Open, wal.Open}

// segmentSize holds about 50 entries. With the default of 64 MiB, no run would fill a segment.
const segmentSize = 4096

func openStore(n *sim.Node) (store, error) {
	switch name := n.Options["store"]; name {
	case "bolt":
		return raftboltdb.NewBoltStore(sim.Folder + "/raft.db")
	case "wal":
		return wal.Open(sim.Folder, wal.WithSegmentSize(segmentSize), wal.WithLogger(newLogger(n)))
	case "bolt-nosync": // never syncs, so a power loss can lose acknowledged writes
		return raftboltdb.New(raftboltdb.Options{Path: sim.Folder + "/raft.db", NoSync: true})
	default:
		return nil, fmt.Errorf("openStore lacks the store %q", name)
	}
}
