// Replaces newer_features.go for version 3.5, and makes its election timeouts repeatable.

//go:build raft35

package main

import (
	"cmp"
	cryptorand "crypto/rand"
	"encoding/binary"
	"log"
	"math"
	"math/rand"
	"sync"
	_ "unsafe" // for go:linkname

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"whitewater/ww"
)

// This version doesn't promise that a caller may append to the result of MemoryStorage.Entries.
const trackerField, mayAppendToEntries = "prs", false

// fewerValues leaves out the values of options that need a later version. So only the operation
// forget-leader reaches an empty function below.
var fewerValues = map[string]string{
	"storage": "blocking background", "inflight-size": "0",
	"failure-detector": "off", "step-down": "off",
}

func configureNewerFeatures(*raft.Config, *ww.Start, uint64) {}
func (s *server) dispatch([]message)                         {}
func (s *server) forgetLeader()                              {}

func setSnapshot(m *pb.Message, snapshot *pb.Snapshot) { m.Snapshot = *snapshot }

// The library draws election timeouts from this private generator, which it seeds from the clock.
//
//go:linkname globalRand go.etcd.io/etcd/raft/v3.globalRand
var globalRand *struct {
	mutex sync.Mutex
	rand  *rand.Rand
}

// readerSource draws from crypto/rand's Reader, as later versions do. beginEvent replaces that.
type readerSource struct{ rand.Source }

func (readerSource) Int63() (number int64) {
	check(binary.Read(cryptorand.Reader, binary.LittleEndian, &number))
	return number & math.MaxInt64
}

func init() {
	if globalRand == nil {
		log.Fatal("the library has another module path; adapt go:linkname in version35.go")
	}
	globalRand.rand = rand.New(readerSource{})
	for i, each := range options {
		options[i].Values = cmp.Or(fewerValues[each.Name], each.Values)
	}
}
