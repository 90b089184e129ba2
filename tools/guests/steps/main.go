// Connects the Raft in ./raft, which works step by step, to Whitewater.
// Copy this file for a Raft of your own.
package main

import (
	"encoding/json"
	"math/rand"
	"time"

	"example/raft"
	"whitewater/ww"
)

const ticksPerHeartbeat = 5

var roles = map[raft.Role]ww.Role{
	raft.Follower:  ww.Follower,
	raft.Candidate: ww.Candidate,
	raft.Leader:    ww.Leader,
}

func main() {
	features := ww.NeverPreVote | ww.NeverCheckQuorum
	ww.Serve(ww.Raft{Name: "example", Supports: features}, start)
}

// server implements raft.Host for the library, and ww.Server for Whitewater.
type server struct {
	harness        *ww.Harness
	raft           *raft.Raft
	tick, nextTick time.Duration
}

// start takes the time and the random numbers from Whitewater, so that a seed repeats its run.
func start(harness *ww.Harness, from *ww.Start) ww.Server {
	tick := from.HeartbeatInterval / ticksPerHeartbeat
	config := raft.Config{
		ID:             from.ID,
		ElectionTicks:  int(from.ElectionTimeoutMin / tick),
		HeartbeatTicks: ticksPerHeartbeat,
		Random:         rand.New(rand.NewSource(int64(from.Seed))),
	}
	for _, member := range from.Members {
		if member.ID != from.ID {
			config.Peers = append(config.Peers, member.ID)
		}
	}
	saved := raft.State{Term: from.Term, VotedFor: from.VotedFor}
	for _, entry := range from.Entries {
		saved.Log = append(saved.Log, raft.Entry{Term: entry.Term, Command: entry.Data})
	}
	host := &server{harness: harness, tick: tick, nextTick: from.Now + tick}
	host.raft = raft.New(config, host, saved)
	return host
}

// Step passes one event on. If your library returns its output, as a Ready does, end this method by
// saving, sending, and applying that output, in the same order as your real server.
func (s *server) Step(event ww.Event) {
	switch event.Kind {
	case ww.Tick:
		s.nextTick = event.Now + s.tick
		s.raft.Tick()
	case ww.Received:
		var message raft.Message
		if err := json.Unmarshal(event.Data, &message); err != nil {
			panic(err)
		}
		s.raft.Step(event.Peer, message)
	case ww.Propose:
		if !s.raft.Propose(event.Data) {
			s.harness.Refuse(event.ID, s.raft.Leader)
		}
	}
}

func (s *server) Status() ww.Status {
	return ww.Status{Role: roles[s.raft.Role], Leader: s.raft.Leader, Term: s.raft.Term,
		CommitIndex: s.raft.CommitIndex, NextTick: s.nextTick}
}

// Save gives its write no ID, so the later actions wait until it is on disk.
func (s *server) Save(state raft.State, firstIndex uint64) {
	save := ww.Save{Term: state.Term, VotedFor: state.VotedFor, FirstIndex: firstIndex}
	for _, entry := range state.Log[firstIndex-1:] {
		saved := ww.Entry{Term: entry.Term, Kind: ww.Command, Data: entry.Command}
		if len(entry.Command) == 0 {
			saved.Kind = ww.Noop
		}
		save.Entries = append(save.Entries, saved)
	}
	s.harness.Save(save)
}

// Send tells Whitewater what each message promises, so that it can check the disk for it.
func (s *server) Send(peer uint64, message raft.Message) {
	data, err := json.Marshal(message)
	if err != nil {
		panic(err)
	}
	envelope := ww.Message{Data: data, Term: message.Term, Index: message.Index}
	switch message.Kind {
	case raft.Vote:
		envelope.Kind = ww.RequestVote
	case raft.VoteReply:
		envelope.Kind = ww.RequestVoteReply
		envelope.Answer = ww.AcceptedIf(message.IsAccepted)
	case raft.Append:
		envelope.Kind = ww.AppendEntries
		envelope.Index += uint64(len(message.Entries))
	case raft.AppendReply:
		envelope.Kind = ww.AppendEntriesReply
		envelope.Answer = ww.AcceptedIf(message.IsAccepted)
	}
	s.harness.Send(peer, envelope)
}

func (s *server) Apply(index uint64, command []byte) { s.harness.Apply(index, command) }
