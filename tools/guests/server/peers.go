// The calls between servers.

package main

import (
	"errors"
	"net"
	"net/rpc"
	"sync"
	"time"

	"example/raft"
)

// Raft is the service for the other servers.
type Raft struct{}

func (Raft) RequestVote(request raft.VoteRequest, reply *raft.VoteReply) error {
	*reply = consensus.RequestVote(request)
	return nil
}

func (Raft) AppendEntries(request raft.AppendRequest, reply *raft.AppendReply) error {
	*reply = consensus.AppendEntries(request)
	return nil
}

type peers []*peer

func newPeers(addresses []string) (all peers) {
	for _, address := range addresses {
		all = append(all, &peer{address: address})
	}
	return all
}

func (p peers) RequestVote(to int, request raft.VoteRequest) (reply raft.VoteReply, err error) {
	err = p[to-1].call("Raft.RequestVote", request, &reply)
	return reply, err
}

func (p peers) AppendEntries(to int, request raft.AppendRequest) (raft.AppendReply, error) {
	var reply raft.AppendReply
	err := p[to-1].call("Raft.AppendEntries", request, &reply)
	return reply, err
}

type peer struct {
	address string

	mu        sync.Mutex
	client    *rpc.Client // nil without a connection
	isDialing bool
}

// call makes an RPC. It drops a silent connection, because the peer may have lost power.
func (p *peer) call(method string, request, reply any) error {
	client, err := p.connect()
	if err != nil {
		return err
	}
	timer := time.AfterFunc(4**election, func() { p.drop(client) })
	defer timer.Stop()
	if err = client.Call(method, request, reply); err != nil {
		p.drop(client)
	}
	return err
}

// connect returns the client. It fails during another dial, so calls don't pile up in a partition.
func (p *peer) connect() (*rpc.Client, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.client != nil {
		return p.client, nil
	} else if p.isDialing {
		return nil, errors.New("not connected yet")
	}
	p.isDialing = true
	p.mu.Unlock()
	connection, err := net.DialTimeout("tcp", p.address, *election)
	p.mu.Lock()
	if p.isDialing = false; err == nil {
		p.client = rpc.NewClient(connection)
	}
	return p.client, err
}

func (p *peer) drop(client *rpc.Client) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if client.Close(); p.client == client {
		p.client = nil
	}
}
