// This test shows that with RestoreCommittedLogs, a server of hashicorp/raft forgets the members of
// its cluster at a restart, and never leads again. All other settings are the defaults.
package proof

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

func TestRestartKeepsTheMembers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store, snapshots := raft.NewInmemCommitTrackingStore(), raft.NewInmemSnapshotStore()
		start := func() *server {
			config := raft.DefaultConfig()
			config.LocalID, config.LogOutput, config.RestoreCommittedLogs = "a", io.Discard, true
			_, inmem := raft.NewInmemTransport("a")
			started, err := raft.NewRaft(config, &register{}, store, store, snapshots, inmem)
			must(t, err)
			t.Cleanup(func() { must(t, started.Shutdown().Error()) })
			return &server{Raft: started}
		}
		first := start()
		members := raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "a"}}}
		must(t, first.BootstrapCluster(members).Error())
		awaitLeader(t, first)
		write(t, first, "1")
		write(t, first, "2") // this saves a commit index beyond the configuration
		must(t, first.Shutdown().Error())

		second := start()
		time.Sleep(time.Minute)
		if state := second.State(); state != raft.Leader {
			t.Fatalf("lost members: a minute after its restart, the only voter is a %v of %v",
				state, second.GetConfiguration().Configuration().Servers)
		}
	})
}
