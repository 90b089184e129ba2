// The adapter, which runs main on each simulated machine. tools/docs/storage.md explains it.

//go:build whitewater

package main

import (
	"fmt"
	"net/rpc"
	"os"
	"time"

	"whitewater/sim"
	"whitewater/whole"
	"whitewater/ww"
)

func init() {
	whole.Main(sim.Adapter{Library: main, Packages: []string{"example/raft"}, Raft: ww.Raft{
		Name:     "example server",
		Requests: ww.Get | ww.Put,
		Supports: ww.NeverPreVote | ww.NeverCheckQuorum | ww.SupportsShutdown,

		Checked:   ww.CheckedFiles{Log: "data/log", Meta: "data/meta"},
		Options:   []ww.Option{{Name: "rot", Values: "off on"}},
		RotOption: "rot",
	}}, start)
}

type adapter struct {
	client     *rpc.Client
	role, term *int
}

func start(m *whole.Machine) *adapter {
	arguments := append(os.Args[1:], fmt.Sprint("-id=", m.ID),
		fmt.Sprint("-election=", m.ElectionTimeoutMin),
		fmt.Sprint("-heartbeat=", m.HeartbeatInterval))
	for _, member := range m.Members {
		arguments = append(arguments, whole.Host(member.ID)+":7000")
	}
	m.Run(main, arguments...)
	for ; ; time.Sleep(5 * time.Millisecond) {
		if client, err := rpc.Dial("tcp", whole.Host(m.ID)+":7000"); err == nil {
			return &adapter{client,
				sim.Field[int](consensus, "role"), sim.Field[int](consensus, "state.Term")}
		}
	}
}

func (a *adapter) Execute(request ww.Request) (ww.Result, error) {
	var reply Reply
	command := Command{IsPut: request.Kind == ww.Put, Key: request.Key, Value: request.Value}
	err := a.client.Call("Table.Execute", command, &reply)
	if err == rpc.ServerError(errNotLeader) {
		err = ww.ErrNeverHappened
	}
	return ww.Result{Value: reply.Value, NoMatch: !reply.Exists}, err
}

func (a *adapter) Status() ww.Status {
	roles := [...]ww.Role{ww.Follower, ww.Candidate, ww.Leader}
	return ww.Status{Role: roles[*a.role], Term: uint64(*a.term)}
}
