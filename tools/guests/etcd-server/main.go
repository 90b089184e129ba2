// The adapter for whole etcd servers, with their own transport, log, and database.
//
// It starts package embed, and then plays the clients and the operator on that machine.
// observations.go says how it checks the guarantees of etcd's API.
package main

import (
	"context"
	"io"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3client"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
	"go.etcd.io/etcd/server/v3/proxy/grpcproxy/adapter"
	"go.uber.org/zap"
	"google.golang.org/grpc/grpclog"

	"whitewater/sim"
	"whitewater/whole"
	"whitewater/ww"
)

// stalledPackages are the packages in which the simulation may pause a goroutine, besides etcd's
// server. The Raft library isn't one of them, because Status would then see half of a step.
var stalledPackages = []string{"go.etcd.io/etcd/pkg", "go.etcd.io/etcd/client/pkg",
	"go.etcd.io/bbolt"}

func main() {
	grpclog.SetLoggerV2(grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard))
	whole.Main(sim.Adapter{Library: etcdserver.NewServer, Packages: stalledPackages, Raft: ww.Raft{
		Name:    "etcd",
		Version: ww.VersionOf("go.etcd.io/etcd/server/v3"),
		Supports: ww.SupportsReads | ww.SupportsFollowerReads | ww.SupportsPreVote |
			ww.AlwaysCheckQuorum | ww.SupportsSnapshots | ww.SupportsTransfer |
			ww.SupportsMembership | ww.PlannedChanges | ww.AppliesMembers | supportsLearners |
			ww.SupportsShutdown | ww.SupportsForcedCluster,
		Needs:      ww.NeedsNewIDs | ww.NeedsNoDemotion,
		Obeys:      ww.ObeysKeep,
		Options:    options,
		Operations: namesOfOperations(),
		Checked:    checkedFiles,
		RotOption:  "rot",

		MinHeartbeatInterval:     time.Millisecond,
		MinHeartbeatsPerElection: 5,
	}}, start)
}

// A server is one start of etcd.
type server struct {
	*whole.Machine
	*statusReader
	etcd *embed.Etcd

	// a client that calls the server directly, whatever the option `api` says
	admin   *clientv3.Client
	kv      clientv3.KV
	watches watchStream

	isServing bool
	calls     sync.WaitGroup
	lifetime  context.Context // the parent context of all calls; Shutdown cancels it
	endCalls  context.CancelFunc

	highestRevision int64 // the highest revision in any answer so far
}

// start starts etcd, and returns before it is ready, because that takes a quorum. The server serves
// clients only from then on.
func start(m *whole.Machine) *server {
	machineByURL[placeholderURL] = m.Members[0].ID // in a forced cluster, that is the survivor
	etcd, err := startOrJoin(m)
	if err != nil {
		m.Halt(err)
	}
	s := &server{Machine: m, etcd: etcd, statusReader: newStatusReader(etcd.Server, m.Members)}
	s.lifetime, s.endCalls = context.WithCancel(context.Background())
	go func() {
		<-etcd.Server.ReadyNotify()
		s.connect()
		if s.ForcesCluster {
			s.correctOwnURL()
		}
		s.isServing = s.lifetime.Err() == nil
		s.addFirstLearners()
	}()
	go func() {
		<-etcd.Server.StoppingNotify()
		if s.lifetime.Err() == nil { // etcd stops by itself when it hears of its removal
			s.Leave()
		}
	}()
	return s
}

func (s *server) connect() {
	s.admin = v3client.New(s.etcd.Server)
	s.kv, s.watches.server = s.admin, s
	s.watches.api = adapter.WatchServerToWatchClient(v3rpc.NewWatchServer(s.etcd.Server))
	if s.Options["api"] == "grpc" {
		client := must(clientv3.New(clientv3.Config{
			Endpoints: []string{urlOf(s.ID, clientPort).Host}, Logger: zap.NewNop()}))
		s.kv, s.watches.api = client, pb.NewWatchClient(client.ActiveConnection())
	}
}

// call runs a function that uses etcd's API, unless etcd isn't ready yet, or shuts down.
func (s *server) call(use func(context.Context) error) error {
	if !s.isServing {
		return ww.ErrNeverHappened
	}
	s.calls.Add(1)
	defer s.calls.Done()
	ctx, cancel := context.WithTimeout(s.lifetime, s.etcd.Server.Cfg.ReqTimeout())
	defer cancel()
	return use(ctx)
}

// attempt is like call, but only logs an error, with `name` as the subject.
func (s *server) attempt(name string, use func(context.Context) error) {
	if err := s.call(use); err != nil {
		s.Logf("adapter: %s failed: %v", name, err)
	}
}

// Shutdown cancels the adapter's calls and waits for them before it closes etcd, because etcd
// itself only waits for calls that came through gRPC.
func (s *server) Shutdown() {
	s.isServing = false
	s.endCalls()
	s.calls.Wait()
	select {
	case <-s.etcd.Server.ReadyNotify():
	default:
		// Close would wait for a quorum. The example of package embed stops such a server first.
		s.etcd.Server.Stop()
	}
	s.etcd.Close()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
