// A small key-value server: the Raft and the store of ../goroutines, behind net/rpc. Only
// whitewater.go knows of Whitewater, and an ordinary `go build` leaves that file out.
//
// usage: server -id N [-data FOLDER] HOST:PORT...      the addresses of all servers, in order
package main

import (
	"flag"
	"log"
	"net"
	"net/rpc"
	"os"
	"os/signal"
	"syscall"
	"time"

	"example/raft"
	"example/raft/store"
)

var (
	id        = flag.Int("id", 0, "the position of this server's address, from 1")
	folder    = flag.String("data", "data", "keep the log in this `folder`")
	election  = flag.Duration("election", time.Second, "the shortest election timeout")
	heartbeat = flag.Duration("heartbeat", 100*time.Millisecond, "the time between heartbeats")

	hasLocalReads = flag.Bool("local-reads", false, "a mistake: read without asking the others")
)

var consensus *raft.Raft

// host implements raft.Host with the disk, the peers, and the state machine.
type host struct {
	disk
	peers
	*Table
}

func main() {
	if flag.Parse(); *id < 1 || *id > flag.NArg() {
		log.Fatal("usage: server -id N [-data FOLDER] HOST:PORT...")
	}
	files, saved, err := store.Open(*folder, "")
	check(err)
	log.Printf("recovered term %d and %d entries", saved.Term, len(saved.Log))

	table := newTable()
	consensus = raft.New(raft.Config{ID: *id, Servers: flag.NArg(), ElectionTimeout: *election,
		Heartbeat: *heartbeat}, host{disk{files}, newPeers(flag.Args()), table}, saved)
	check(rpc.Register(Raft{}))
	check(rpc.Register(table))
	listener, err := net.Listen("tcp", flag.Arg(*id-1))
	check(err)
	go rpc.Accept(listener)

	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	log.Print("stopping: ", <-signals) // each save is durable already
}

type disk struct{ store *store.Store }

// Save writes either the new entries, or the term and the vote. The Raft never changes both.
func (d disk) Save(state raft.State, first int) {
	if first > len(state.Log) {
		check(d.store.SaveVote(state.Term, state.VotedFor))
		return
	}
	check(d.store.Append(first, state.Log[first-1:]))
	check(d.store.Sync())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
