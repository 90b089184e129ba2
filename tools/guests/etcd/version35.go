// Replaces newer_features.go for version 3.5, and makes its election timeouts repeatable.
// It also fits the commits between 3.5 and 3.6, from which forks have branched.

//go:build raft35

package main

import (
	"bytes"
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
const mayAppendToEntries = false

// fewerValues leaves out the values of options that need a later version. So only the operation
// forget-leader reaches an empty function below.
func fewerValues() map[string]string {
	values := map[string]string{"failure-detector": "off", "step-down": "off"}
	if !hasAsync {
		values["storage"] = "blocking background"
		values["inflight-size"] = "0"
	}
	return values
}

func configureNewerFeatures(config *raft.Config, from *ww.Start, inflightBytes uint64) {
	configureAsync(config, from, inflightBytes)
}

func (s *server) forgetLeader() {}

func setSnapshot(m *pb.Message, snapshot *pb.Snapshot) {
	switch target := any(&m.Snapshot).(type) {
	case *pb.Snapshot:
		*target = *snapshot
	case **pb.Snapshot:
		*target = snapshot
	}
}

// The library draws election timeouts from this private generator, which it seeds from the clock.
// The builder changes the path below along with those of the imports.
//
//go:linkname globalRand go.etcd.io/raft/v3.globalRand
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

// drawsFromReader returns true if a new node takes its election timeout from crypto/rand. The
// library's globalRand then has no generator, and setting one would overwrite other memory.
func drawsFromReader() bool {
	original := cryptorand.Reader
	defer func() {
		cryptorand.Reader = original
		_ = recover() // a panic is a bug of the library, which the first run will report
	}()
	const size = 1024
	zeros := bytes.NewReader(make([]byte, size))
	cryptorand.Reader = zeros
	_, _ = raft.NewRawNode(trialConfig())
	return zeros.Len() < size
}

func init() {
	values := fewerValues()
	for i, option := range options {
		options[i].Values = cmp.Or(values[option.Name], option.Values)
	}
	if drawsFromReader() {
		return
	}
	if globalRand == nil {
		log.Fatal("the library has no globalRand; adapt go:linkname in version35.go " +
			"after 'whitewater init --own-adapter'")
	}
	globalRand.rand = rand.New(readerSource{})
}
