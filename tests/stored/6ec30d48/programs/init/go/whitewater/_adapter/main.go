//go:build go1.25

// Connects the Raft in ./raft to Whitewater. That is only an example: import yours instead.
package main

import (
	"context"
	"flag"

	"example.com/mine/whitewater/_adapter/raft"

	"whitewater/sim"
	"whitewater/ww"
)

var race = flag.String("race", "", "switch on a mistake: late-vote, check-then-lock, or lock-order")

func main() {
	flag.Parse()
	adapter := sim.Adapter{Library: raft.New, Raft: ww.Raft{Name: "example (not your Raft)", Version: *race,
		Supports: ww.NeverPreVote | ww.NeverCheckQuorum | ww.SupportsLateApplying}}
	sim.Main(adapter, start)
}

// server implements raft.Host for the library, and sim.Server for Whitewater.
type server struct {
	node                            *sim.Node
	raft                            *raft.Raft
	role, leader, term, commitIndex *int
}

func start(n *sim.Node) *server {
	s := &server{node: n}
	s.startRaft(s, savedState(n))
	return s
}

func savedState(n *sim.Node) raft.State {
	saved := raft.State{Term: int(n.Term), VotedFor: int(n.VotedFor)}
	for _, entry := range n.Entries {
		saved.Log = append(saved.Log, raft.Entry{Term: int(entry.Term), Command: entry.Data})
	}
	return saved
}

func (s *server) startRaft(host raft.Host, saved raft.State) {
	n := s.node
	s.raft = raft.New(raft.Config{ID: int(n.ID), Servers: len(n.Members), Race: raft.Race(*race),
		ElectionTimeout: n.ElectionTimeoutMin, Heartbeat: n.HeartbeatInterval}, host, saved)
	s.role, s.leader = sim.Field[int](s.raft, "role"), sim.Field[int](s.raft, "leader")
	s.term = sim.Field[int](s.raft, "state.Term")
	s.commitIndex = sim.Field[int](s.raft, "commitIndex")
}

func (s *server) Status() ww.Status {
	return ww.Status{Role: [...]ww.Role{ww.Follower, ww.Candidate, ww.Leader}[*s.role],
		Leader: uint64(*s.leader), Term: uint64(*s.term), CommitIndex: uint64(*s.commitIndex)}
}

func (s *server) Propose(command []byte) (isRefused bool) { return !s.raft.Propose(command) }

// Apply waits for a slow state machine and applies the command. The Raft's other goroutines go on.
func (s *server) Apply(index int, command []byte) {
	s.node.AwaitStateMachine()
	s.node.Apply(uint64(index), command)
}

func (s *server) Save(state raft.State, first int) {
	s.node.Save(ww.Save{Term: uint64(state.Term), VotedFor: uint64(state.VotedFor),
		FirstIndex: uint64(first), Entries: entriesOf(state.Log[first-1:]...)})
}

func entriesOf(log ...raft.Entry) (entries []ww.Entry) {
	for _, entry := range log {
		kind := ww.Command
		if len(entry.Command) == 0 {
			kind = ww.Noop
		}
		entries = append(entries,
			ww.Entry{Term: uint64(entry.Term), Kind: kind, Data: entry.Command})
	}
	return entries
}

func (s *server) RequestVote(to int, request raft.VoteRequest) (raft.VoteReply, error) {
	var reply raft.VoteReply
	err := s.call(to, ww.Message{Kind: ww.RequestVote, Data: sim.Encode(request),
		Term: uint64(request.Term), Index: uint64(request.LastLogIndex)}, &reply)
	return reply, err
}

func (s *server) AppendEntries(to int, request raft.AppendRequest) (raft.AppendReply, error) {
	var reply raft.AppendReply
	err := s.call(to, ww.Message{Kind: ww.AppendEntries, Data: sim.Encode(request),
		Term: uint64(request.Term), Index: lastIndexOf(request)}, &reply)
	return reply, err
}

func lastIndexOf(request raft.AppendRequest) uint64 {
	return uint64(request.PrevLogIndex + len(request.Entries))
}

// call sends a request and decodes the reply. Its timeout is long, so a reply can be terms late.
func (s *server) call(to int, request ww.Message, reply any) error {
	timeout := 4 * s.node.ElectionTimeoutMin
	answer, err := s.node.Call(context.Background(), uint64(to), request, timeout)
	if err == nil {
		sim.Decode(answer.Data, reply)
	}
	return err
}

// Handle tells Whitewater what each reply promises, so that it can check the disk for it.
func (s *server) Handle(_ uint64, message ww.Message) (ww.Message, bool) {
	if message.Kind == ww.RequestVote {
		var request raft.VoteRequest
		sim.Decode(message.Data, &request)
		reply := s.raft.RequestVote(request)
		return ww.Message{Kind: ww.RequestVoteReply, Data: sim.Encode(reply),
			Term: uint64(reply.Term), Answer: ww.AcceptedIf(reply.VoteGranted)}, true
	}
	var request raft.AppendRequest
	sim.Decode(message.Data, &request)
	reply := s.raft.AppendEntries(request)
	return ww.Message{Kind: ww.AppendEntriesReply, Data: sim.Encode(reply),
		Term: uint64(reply.Term), Index: lastIndexOf(request),
		Answer: ww.AcceptedIf(reply.Success)}, true
}
