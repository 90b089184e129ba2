// Package raft is a small Raft without goroutines or a clock. It works only within Tick, Step, and
// Propose, and knows nothing of Whitewater. Servers and indexes count from 1.
package raft

import "math/rand"

// Entry is an entry of the log. The first one of each term has no command.
type Entry struct {
	Term    uint64
	Command []byte
}

// State is what a server keeps on disk.
type State struct {
	Term, VotedFor uint64
	Log            []Entry
}

// Kind says which of the paper's requests or replies a message is.
type Kind int

const (
	Vote Kind = iota
	VoteReply
	Append
	AppendReply
)

// Message is a request or a reply.
type Message struct {
	Kind Kind
	Term uint64
	// A candidate's last entry, the entry before Entries, or the last one that a reply accepts.
	Index, LogTerm uint64
	Entries        []Entry
	CommitIndex    uint64
	IsAccepted     bool
}

// Host is the disk, the network, and the state machine of a server.
type Host interface {
	// Save writes the state, whose log is new from firstIndex on.
	Save(state State, firstIndex uint64)
	Send(peer uint64, message Message)
	Apply(index uint64, command []byte)
}

// Config holds the settings of a server.
type Config struct {
	ID             uint64
	Peers          []uint64
	ElectionTicks  int // the lower bound of the random timeout
	HeartbeatTicks int
	Random         *rand.Rand
}

// Role is the state of a server in the algorithm.
type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

// Raft is one server. Callers may read its exported fields.
type Raft struct {
	State
	Role                Role
	Leader, CommitIndex uint64

	config                Config
	host                  Host
	ticksLeft             int // until the next heartbeat or election
	votes                 map[uint64]bool
	sentIndex, matchIndex map[uint64]uint64
}

// New returns a follower with the state that it has saved.
func New(config Config, host Host, saved State) *Raft {
	server := &Raft{State: saved, config: config, host: host}
	server.postponeElection()
	return server
}

// Tick advances the time by one tick.
func (r *Raft) Tick() {
	r.ticksLeft--
	if r.ticksLeft > 0 {
		return
	}
	if r.Role == Leader {
		r.replicate()
	} else {
		r.campaign()
	}
}

// Step handles a message.
func (r *Raft) Step(sender uint64, message Message) {
	if message.Term > r.Term {
		r.becomeFollower(message.Term)
	}
	switch message.Kind {
	case Vote:
		r.send(sender, r.answerCandidate(sender, message))
	case Append:
		r.send(sender, r.answerLeader(sender, message))
	case VoteReply:
		if r.Role == Candidate && message.Term == r.Term && message.IsAccepted {
			r.countVote(sender)
		}
	case AppendReply:
		if r.Role == Leader && message.Term == r.Term {
			r.trackFollower(sender, message)
		}
	}
}

// Propose appends a command, or returns false if this server doesn't lead.
func (r *Raft) Propose(command []byte) bool {
	if r.Role != Leader {
		return false
	}
	r.Log = append(r.Log, Entry{r.Term, command})
	r.host.Save(r.State, r.lastIndex())
	r.replicate()
	r.advanceCommitIndex(r.lastIndex())
	return true
}

func (r *Raft) send(peer uint64, message Message) {
	message.Term, message.CommitIndex = r.Term, r.CommitIndex
	r.host.Send(peer, message)
}

func (r *Raft) lastIndex() uint64 { return uint64(len(r.Log)) }

// termAt returns 0 for an index outside the log.
func (r *Raft) termAt(index uint64) uint64 {
	if index == 0 || index > r.lastIndex() {
		return 0
	}
	return r.Log[index-1].Term
}

func (r *Raft) isMajority(count int) bool { return 2*count > len(r.config.Peers)+1 }
