// This test shows that VerifyLeader lets a deposed leader of hashicorp/raft serve a stale read.
// It counts replies to requests that were sent before the call.
//
// All settings are the defaults. Package synctest provides the clock, so the test takes no real
// time, and doesn't depend on the speed of the machine. Run it with `go test`.
package proof

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

func TestReadAfterVerifyLeaderSeesAcknowledgedWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		servers := startCluster(t, "a", "b", "c")
		old := awaitLeader(t, servers...)
		next := servers[0]
		if next == old {
			next = servers[1]
		}
		write(t, old, "1")
		time.Sleep(time.Second) // the followers catch up

		// The followers answer the next heartbeats, but their replies are slow.
		old.transport.isSlow.Store(true)
		deliverReplies := sync.OnceFunc(func() { close(old.transport.arrival) })
		defer deliverReplies()
		time.Sleep(200 * time.Millisecond)

		// Another server takes over, and can't reach the old leader. It acknowledges a write.
		address := next.transport.LocalAddr()
		next.transport.Disconnect(old.transport.LocalAddr())
		old.LeadershipTransferToServer(raft.ServerID(address), address)
		awaitLeader(t, next)
		write(t, next, "2")

		// Only now does a read begin at the old leader. Then the slow replies arrive.
		verification := old.VerifyLeader()
		synctest.Wait()
		deliverReplies()
		if err := verification.Error(); err != nil {
			t.Logf("the old leader refused the read, as it should: %v", err)
		} else if value := old.register.value.Load(); value != "2" {
			t.Fatalf(`stale read: got %q after VerifyLeader, but "2" was acknowledged`, value)
		}
	})
}

type server struct {
	*raft.Raft
	register  *register
	transport *transport
}

func startCluster(t *testing.T, addresses ...raft.ServerAddress) []*server {
	var servers []*server
	var members raft.Configuration
	for _, address := range addresses {
		_, inmem := raft.NewInmemTransport(address)
		for _, other := range servers {
			inmem.Connect(other.transport.LocalAddr(), other.transport.InmemTransport)
			other.transport.Connect(address, inmem)
		}
		servers = append(servers, &server{
			register:  &register{},
			transport: &transport{InmemTransport: inmem, arrival: make(chan struct{})},
		})
		members.Servers = append(members.Servers,
			raft.Server{ID: raft.ServerID(address), Address: address})
	}
	for i, s := range servers {
		config := raft.DefaultConfig()
		config.LocalID, config.LogOutput = members.Servers[i].ID, io.Discard
		store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		var err error
		s.Raft, err = raft.NewRaft(config, s.register, store, store, snapshots, s.transport)
		must(t, err)
		t.Cleanup(func() { must(t, s.Shutdown().Error()) })
		must(t, s.BootstrapCluster(members).Error())
	}
	return servers
}

func awaitLeader(t *testing.T, servers ...*server) *server {
	for start := time.Now(); time.Since(start) < time.Minute; time.Sleep(time.Millisecond) {
		for _, s := range servers {
			if s.State() == raft.Leader {
				return s
			}
		}
	}
	t.Fatal("setup: no leader was elected")
	return nil
}

func write(t *testing.T, leader *server, value string) {
	t.Helper()
	must(t, leader.Apply([]byte(value), 0).Error())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("setup: %v", err)
	}
}

// transport is the library's InmemTransport, with replies to AppendEntries that can be slow.
type transport struct {
	*raft.InmemTransport
	isSlow  atomic.Bool
	arrival chan struct{} // closed when the slow replies arrive
}

func (t *transport) AppendEntries(id raft.ServerID, target raft.ServerAddress,
	request *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	err := t.InmemTransport.AppendEntries(id, target, request, reply)
	if t.isSlow.Load() {
		<-t.arrival
	}
	return err
}

func (*transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (
	raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

// register is a state machine that holds one string. The test is too short for a snapshot.
type register struct{ value atomic.Value }

func (r *register) Apply(entry *raft.Log) any {
	r.value.Store(string(entry.Data))
	return nil
}

func (*register) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.ErrUnsupported }
func (*register) Restore(io.ReadCloser) error         { return errors.ErrUnsupported }
