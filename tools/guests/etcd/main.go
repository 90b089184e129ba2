// Connects etcd's raft to Whitewater, over the pipe that tools/docs/adapters.md describes.
//
// This file passes the events to the package. handleReady is the loop that its documentation asks
// for: save, send, apply. A save blocks if it must, so the program needs no goroutines.
package main

import (
	"bytes"
	"io"
	"log"
	"math/rand"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

const ticksPerHeartbeat = 5

type server struct {
	*raft.RawNode
	disk
	random                 *rand.Rand
	nextTick, tickInterval uint64 // in microseconds
	life                   []byte // ends the context of each read, which must be unique
	isRecorded             bool
	applied                uint64
	members                raftpb.ConfState // as applied
	membersIndex           uint64           // of their entry; 0 if they are from a snapshot
}

func hello() {
	const supports = 1023 - 256 // everything but leases
	const needs = 4             // the package forbids using an ID twice
	const obeys = 1 + 2 + 8     // batch, inflight, and keep
	options := list{{"forwarding", "off on"}}
	writeFrame('H', 1, "etcd raft", version, supports, needs, 0, 0, 2, obeys, 0, options)
}

func start(b boot) *server {
	s := &server{disk: load(b), random: rand.New(rand.NewSource(int64(b.seed))),
		tickInterval: b.heartbeatInterval * 1000 / ticksPerHeartbeat,
		life:         encode(b.id, b.incarnation), isRecorded: b.isRecorded}
	s.nextTick, s.applied, s.members = b.now+s.tickInterval, b.snapshot.Metadata.Index, s.initial
	var logs io.Writer = io.Discard
	if b.isRecorded {
		logs = trace{}
	}
	drawFrom(s.random)
	node, err := raft.NewRawNode(&raft.Config{
		ID: b.id, Storage: &s.disk, PreVote: b.preVote, CheckQuorum: b.checkQuorum,
		// The longest election timeout is always twice the shortest.
		ElectionTick:  int((b.electionTimeout*1000 + s.tickInterval - 1) / s.tickInterval),
		HeartbeatTick: ticksPerHeartbeat,
		// The package limits a batch in bytes, and each entry has at least 6.
		MaxSizePerMsg:             6 * b.batch,
		MaxCommittedSizePerReady:  1 << 20,
		MaxInflightMsgs:           int(b.inflight),
		DisableProposalForwarding: b.options[0] == "off",
		Logger:                    &raft.DefaultLogger{Logger: log.New(logs, "", 0)}})
	check(err)
	s.RawNode = node
	return s
}

func (s *server) handle(e event) {
	drawFrom(s.random)
	switch e.kind {
	case tickEvent:
		s.nextTick = e.now + s.tickInterval
		s.Tick()
		s.retireIfRemoved()
	case messageEvent:
		var message raftpb.Message
		check(message.Unmarshal(e.data))
		s.Step(message) // an error only says that the message was ignored
	case proposeEvent:
		if s.Propose(e.data) != nil {
			writeFrame('X', e.id, s.BasicStatus().Lead)
		}
	case readEvent:
		if s.BasicStatus().Lead == raft.None {
			writeFrame('X', e.id, 0) // the package would drop it without a word
		} else {
			s.ReadIndex(append(encode(e.id), s.life...))
		}
	case changeMembersEvent:
		s.changeMembers(e.data.members(), e.peer == 1)
	case transferEvent:
		s.TransferLeader(e.peer)
	case snapshotTakenEvent:
		if e.id >= s.membersIndex { // otherwise, the members are newer than the state
			s.compact(e.id, e.data, s.members)
		}
	}
}

func (s *server) handleReady() {
	for s.HasReady() {
		ready := s.Ready()
		s.save(ready)
		s.send(ready.Messages)
		s.apply(ready)
		s.Advance(ready)
	}
}

func (s *server) apply(ready raft.Ready) {
	if snapshot := ready.Snapshot; !raft.IsEmptySnap(snapshot) {
		writeFrame('L', snapshot.Metadata.Index, snapshot.Data)
		s.applied, s.members, s.membersIndex = snapshot.Metadata.Index, snapshot.Metadata.ConfState, 0
	}
	for _, entry := range ready.CommittedEntries {
		switch kindOf(entry) {
		case commandEntry:
			writeFrame('A', entry.Index, entry.Data)
		case configurationEntry:
			s.applyChange(entry)
		}
		s.applied = entry.Index
	}
	for _, read := range ready.ReadStates {
		if context := frame(read.RequestCtx); bytes.HasSuffix(context, s.life) { // not an earlier one
			writeFrame('R', context.number(), read.Index)
		}
	}
}

// writeStatus writes the frame D, which ends an answer, or P, which doesn't.
func (s *server) writeStatus(letter byte) {
	status := s.Status()
	var matchIndex, votes, members list
	for id := uint64(1); id <= maxID; id++ {
		if voter, isMember := voterField(s.members, id); isMember {
			members = append(members, fields{id, voter})
			if status.RaftState == raft.StateLeader {
				matchIndex = append(matchIndex, fields{status.Progress[id].Match})
			} else if status.RaftState == raft.StateCandidate {
				votes = append(votes, fields{votesFrom(s.RawNode, id)})
			}
		}
	}
	role := roles[status.RaftState]
	if status.RaftState == raft.StateFollower && contains(s.members.Learners, status.ID) {
		role = learnerRole
	}
	writeFrame(letter, role, status.Lead, status.Term, status.Commit, s.applied, s.nextTick,
		matchIndex, votes, members, 0, s.membersIndex)
}

var roles = map[raft.StateType]int{raft.StateFollower: 1, raft.StatePreCandidate: 2,
	raft.StateCandidate: 3, raft.StateLeader: 4}

const learnerRole = 5

func main() {
	defer output.Flush() // keeps the actions and the log before a panic
	servers := map[uint64]*server{}
	for letter, f := readFrame(); letter != 0; letter, f = readFrame() {
		switch number := f.number(); letter {
		case 'H':
			hello()
		case 'C':
			delete(servers, number)
		case 'B':
			servers[number] = start(f.boot())
			servers[number].handleReady()
			servers[number].writeStatus('D')
		case 'E':
			servers[number].handle(f.event())
			servers[number].handleReady()
			servers[number].writeStatus('D')
		}
		output.Flush()
	}
}
