// The things that a server does in a step, and its status.

package ww

import (
	"bytes"
	"time"
)

// Save is one write to disk, all or nothing. Harness.Save always writes term and vote.
type Save struct {
	Term, VotedFor uint64
	ID             uint64 // for the event Saved; with 0, the whole server waits for the disk
	FirstIndex     uint64 // Entries replace the log from here on; 0: keep the log
	Entries        []Entry
	Snapshot       Snapshot
	Keys           []Key
	KeepsLog       bool   // the snapshot leaves the log as it is, whatever that holds
	CompactIndex   uint64 // first removes the entries up to here

	// SnapshotMembers are those that the library has put into Snapshot, for the check
	// snapshot_members. They aren't stored, so keep them in Snapshot.Metadata, too.
	SnapshotMembers []Member
}

// MessageKind tells the checks what a message is. A reply's kind is that of its request plus 1.
type MessageKind uint64

const (
	OtherMessage MessageKind = iota // unknown, so it might be a vote or an acknowledgement
	RequestVote
	RequestVoteReply
	PreVote
	PreVoteReply
	AppendEntries
	AppendEntriesReply
	InstallSnapshot
	InstallSnapshotReply
	TimeoutNow
	PlainMessage // neither a vote nor an acknowledgement
	// Fetch asks for the entries after the sender's entry Index. If the leader has that entry, too,
	// this acknowledges it. The leader answers with AppendEntries.
	Fetch
)

// Answer says whether a reply grants the vote, or accepts the entries.
type Answer uint64

const (
	NotTold Answer = iota
	Accepted
	Rejected
)

// AcceptedIf returns Accepted or Rejected.
func AcceptedIf(isAccepted bool) Answer {
	if isAccepted {
		return Accepted
	}
	return Rejected
}

// Message is Data for another server. The checks, reports, and faults use the other fields.
type Message struct {
	Kind   MessageKind
	Answer Answer
	Data   []byte
	Term   uint64
	// The last entry that the message carries; in an accepting reply, the match index.
	Index     uint64
	AfterSave uint64 // it leaves once the save with this ID is on disk

	// These fields appear in traces, and in the checks of efficiency, such as for needless resends.
	// Of them, only CommitIndex matters to the checks of safety.
	Text                                       string
	LastTerm, PrevIndex, PrevTerm, CommitIndex uint64
	ChunkOffset, ChunkEnd, SnapshotSize        uint64

	// IsRetransmission says that the transport repeats an earlier message of this start, with the
	// same fields. Whitewater verifies that, and judges only the original. It needs Retransmits.
	IsRetransmission bool
}

// Role is the state of a server in the algorithm.
type Role uint64

const (
	Follower Role = iota + 1
	PreCandidate
	Candidate
	Leader
	Learner
)

// Status is the state of a server. A check that lacks its input is skipped, and the output says so.
type Status struct {
	Role                            Role
	Leader                          uint64
	Term, CommitIndex, AppliedIndex uint64
	// When the server wants its next Tick event; 0: never.
	NextTick      time.Duration
	MatchIndex    []uint64 // of a leader, one for each member
	VotesReceived []bool   // of a candidate, one for each member
	Members       []Member // nil: the initial ones
	LeaseEnd      time.Duration
	MembersIndex  uint64 // the index of the entry that Members come from
}

// Harness takes the actions of the server whose step is running. They take effect in the order of
// the calls, and a crash can fall between any two.
type Harness struct {
	pipe       transport
	out        *writer
	applyDelay time.Duration
	diskFaults DiskFaults
	fileFaults []FileFault

	reportsPanics bool // a panic in this step can be sent as a Crash
}

// Save writes to disk.
func (h *Harness) Save(s Save) { h.writeSave('S', &s) }

// Send sends a message to another server.
func (h *Harness) Send(to uint64, m Message) {
	h.out.begin('M').numbers(to, uint64(m.Kind), uint64(m.Answer)).bytes(m.Data)
	h.out.numbers(m.Term, m.Index, m.AfterSave).text(m.Text)
	h.out.numbers(m.LastTerm, m.PrevIndex, m.PrevTerm, m.CommitIndex)
	if m.ChunkOffset|m.ChunkEnd|m.SnapshotSize != 0 || m.IsRetransmission {
		h.out.numbers(m.ChunkOffset, m.ChunkEnd, m.SnapshotSize).flag(m.IsRetransmission)
	}
	h.out.end()
}

// Apply applies a committed command: each one once, and in order. An index of 0 means the next
// index.
func (h *Harness) Apply(index uint64, command []byte) {
	h.out.begin('A').numbers(index).bytes(command).end()
}

// ApplyDelay returns how slow this server's state machine is during the current event: usually 0.
// A server with SupportsLateApplying lets each batch of committed entries wait that long before it
// applies them, and goes on meanwhile.
func (h *Harness) ApplyDelay() time.Duration { return h.applyDelay }

// Refuse says that a proposal or a read will never take effect, and who might accept it.
func (h *Harness) Refuse(id, leader uint64) { h.out.begin('X').numbers(id, leader).end() }

// ServeRead says that a read is linearizable once index is applied.
func (h *Harness) ServeRead(id, index uint64) { h.out.begin('R').numbers(id, index).end() }

// Fail ends the run with a finding that has this reason.
func (h *Harness) Fail(reason string) { h.out.begin('F').text(reason).end() }

// TakeSnapshot asks for the event SnapshotTaken, for this index or a later one.
func (h *Harness) TakeSnapshot(index uint64) { h.out.begin('T').numbers(index).end() }

// Restore replaces the applied state by that of a snapshot from another server.
func (h *Harness) Restore(index uint64, state []byte) {
	h.out.begin('L').numbers(index).bytes(state).end()
}

// Report reports an intermediate status, if the library takes several steps within one event or
// within its start. The checks then see each step in its order.
func (h *Harness) Report(status Status) { h.out.begin('P').status(status).end() }

// State returns the state for a snapshot. Apply must have got exactly the commands up to index.
func (h *Harness) State(index uint64) []byte {
	h.out.begin('Q').numbers(index).end()
	h.Flush()
	_, answer := h.pipe.read()
	return answer.bytes()
}

// SnapshotFails returns true if a fault makes the state machine fail this snapshot. Ask where the
// library calls it, and return an error. If you don't ask, the fault ends the process instead.
func (h *Harness) SnapshotFails() bool { return h.machineFails(1) }

// RestoreFails is the same for loading a snapshot.
func (h *Harness) RestoreFails() bool { return h.machineFails(2) }

func (h *Harness) machineFails(call uint64) bool {
	h.out.begin('H').numbers(call).end()
	h.Flush()
	_, answer := h.pipe.read()
	return answer.number() != 0
}

// Write adds a line to the trace, so a Harness can be the output of a logger. A NUL would end the
// line, so it is escaped.
func (h *Harness) Write(line []byte) (int, error) {
	h.out.begin('N').bytes(bytes.ReplaceAll(bytes.TrimSpace(line), []byte{0}, []byte(`\0`))).end()
	return len(line), nil
}

// Leave says that the server has left the cluster, and that its process ends.
func (h *Harness) Leave() { h.out.begin('G').end() }

// Formed says that this server has seen all of Start.Members join. With FormsCluster, the steps of
// a scenario begin once each of those has said so. Later calls have no effect.
func (h *Harness) Formed() { h.out.begin('I').end() }

// Stall tells the trace that a thread sleeps at this place.
func (h *Harness) Stall(duration time.Duration, place string) {
	h.out.begin('Z').time(duration).text(place).end()
}

// Flush passes on the actions so far. Call it before the program ends within a step.
func (h *Harness) Flush() { h.pipe.write(h.out.take()) }

// writeSave writes one of the three frames that hold a save.
func (h *Harness) writeSave(letter byte, s *Save) {
	h.out.begin(letter).save(s).members(s.SnapshotMembers).end()
}

func (out *writer) save(s *Save) *writer {
	out.numbers(s.VotedFor, s.Term, s.ID, s.FirstIndex, uint64(len(s.Entries)))
	for _, entry := range s.Entries {
		out.entry(entry)
	}
	out.numbers(s.Snapshot.Index, s.Snapshot.Term).bytes(s.Snapshot.State)
	out.bytes(s.Snapshot.Metadata).numbers(uint64(len(s.Keys)))
	for _, key := range s.Keys {
		out.text(key.Name).bytes(key.Value)
	}
	return out.flag(s.KeepsLog).numbers(s.CompactIndex)
}

func (out *writer) entry(e Entry) *writer {
	return out.numbers(e.Term, uint64(e.Kind), uint64(e.Tag)).bytes(e.Data)
}

func (out *writer) status(s Status) *writer {
	out.numbers(uint64(s.Role), s.Leader, s.Term, s.CommitIndex, s.AppliedIndex).time(s.NextTick)
	out.numbers(uint64(len(s.MatchIndex))).numbers(s.MatchIndex...)
	out.numbers(uint64(len(s.VotesReceived)))
	for _, isReceived := range s.VotesReceived {
		out.flag(isReceived)
	}
	return out.members(s.Members).time(s.LeaseEnd).numbers(s.MembersIndex)
}

func (out *writer) members(members []Member) *writer {
	out.numbers(uint64(len(members)))
	for _, member := range members {
		out.numbers(member.ID, member.Voter)
	}
	return out
}
