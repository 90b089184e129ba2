// Connects etcd's raft to Whitewater, over the pipe that tools/docs/adapters.md describes.
//
// handleReady is the loop that the documentation of package raft asks for: save, send, apply.
// Every save blocks, as in the package's example, so the program needs no goroutines.
package main

import (
	"encoding/binary"
	"io"
	"log"
	"math/rand"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// The package draws election timeouts from a private source, which it seeds from the clock. This is
// a pointer to it, which works with Go 1.19 and etcd 3.4. Later versions draw from crypto/rand,
// whose Reader can be replaced.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

// drawFrom makes the package draw from `source`, so that a run can be repeated.
func drawFrom(source *rand.Rand) {
	(*struct {
		mutex sync.Mutex
		rand  *rand.Rand
	})(globalRand).rand = source
}

const tickInterval = 10000 // microseconds; the scenario's timeouts are multiples of it

// storage starts with the initial members or those of its snapshot, so they need no entry.
type storage struct {
	*raft.MemoryStorage
	members raftpb.ConfState
}

func (s storage) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, s.members, err
}

type server struct {
	*raft.RawNode
	storage  storage
	random   *rand.Rand
	number   uint64 // differs for each start, unlike the ID
	nextTick uint64
	keep     uint64
	members  raftpb.ConfState // as applied
	changed  uint64           // the index from which they are
}

// start reads the fields of a boot frame in their order.
func start(number uint64, f *frame) *server {
	id := f.number()
	f.number() // the incarnation
	s := &server{number: number, random: rand.New(rand.NewSource(int64(f.number())))}
	s.nextTick = f.number() + tickInterval
	s.storage.MemoryStorage = raft.NewMemoryStorage()
	s.storage.members = f.members()
	config := raft.Config{ID: id, Storage: &s.storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		DisableProposalForwarding: true} // clients look for the leader themselves
	config.PreVote, config.CheckQuorum = f.number() != 0, f.number() != 0
	config.ElectionTick = int(f.number() * 1000 / tickInterval)
	f.number() // the longest election timeout; the package uses twice the shortest
	config.HeartbeatTick = int(f.number() * 1000 / tickInterval)
	s.recover(f)
	s.keep = f.number()
	drawFrom(s.random)
	node, err := raft.NewRawNode(&config)
	if err != nil {
		panic(err)
	}
	s.RawNode = node
	return s
}

func (s *server) handle(f *frame) {
	drawFrom(s.random)
	kind, peer, now, id, data := f.number(), f.number(), f.number(), f.number(), f.bytes()
	switch kind {
	case 1:
		s.nextTick = now + tickInterval
		s.Tick()
		s.retireIfRemoved()
	case 2:
		var message raftpb.Message
		if err := message.Unmarshal(data); err != nil {
			panic(err)
		}
		s.Step(message)
	case 4:
		if s.Propose(data) != nil {
			writeFrame('X', id, s.BasicStatus().Lead)
		}
	case 5:
		context := binary.LittleEndian.AppendUint64(nil, s.number)
		s.ReadIndex(binary.LittleEndian.AppendUint64(context, id))
	case 6:
		target := frame(data)
		s.changeMembers(target.members(), peer == 1)
	case 7:
		s.TransferLeader(peer)
	case 8:
		s.compact(id, data)
	}
}

func (s *server) handleReady() {
	for s.HasReady() {
		ready := s.Ready()
		if ready.MustSync || !raft.IsEmptySnap(ready.Snapshot) {
			s.save(ready)
		}
		for _, message := range ready.Messages {
			send(message)
		}
		for _, entry := range ready.CommittedEntries {
			if entry.Type == raftpb.EntryConfChangeV2 {
				s.applyChange(entry)
			} else if len(entry.Data) > 0 {
				writeFrame('A', entry.Index, entry.Data)
			}
		}
		for _, read := range ready.ReadStates {
			writeFrame('R', binary.LittleEndian.Uint64(read.RequestCtx[8:]), read.Index)
		}
		s.Advance(ready)
		for _, message := range ready.Messages {
			if message.Type == raftpb.MsgSnap {
				s.ReportSnapshot(message.To, raft.SnapshotFailure) // until the follower says otherwise
			}
		}
	}
}

func send(message raftpb.Message) {
	kinds := map[raftpb.MessageType]uint64{
		raftpb.MsgVote: 1, raftpb.MsgVoteResp: 2, raftpb.MsgPreVote: 3, raftpb.MsgPreVoteResp: 4,
		raftpb.MsgApp: 5, raftpb.MsgAppResp: 6, raftpb.MsgHeartbeat: 5, raftpb.MsgSnap: 7,
		raftpb.MsgTimeoutNow: 9}
	accepted, index := uint64(1), message.Index+uint64(len(message.Entries))
	if message.Reject {
		accepted = 2
	}
	data, err := message.Marshal()
	if err != nil {
		panic(err)
	}
	writeFrame('M', message.To, kinds[message.Type], accepted, data, message.Term, index)
}

func (s *server) writeStatus() {
	roles := map[raft.StateType]uint64{raft.StateFollower: 1, raft.StatePreCandidate: 2,
		raft.StateCandidate: 3, raft.StateLeader: 4}
	status := s.Status()
	matchIndex, members := []uint64{}, []interface{}{}
	for id := uint64(1); id <= maxID; id++ {
		if voter, isMember := voterField(s.members, id); isMember {
			matchIndex = append(matchIndex, status.Progress[id].Match)
			members = append(members, id, voter)
		}
	}
	role := roles[status.RaftState]
	if role == 1 && contains(s.members.Learners, status.ID) {
		role = 5
	}
	writeFrame('D', append([]interface{}{role, status.Lead, status.Term, status.Commit,
		status.Applied, s.nextTick, matchIndex, []uint64{}, uint64(len(matchIndex))}, members...)...)
}

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	servers := map[uint64]*server{}
	for {
		letter, f := readFrame()
		if letter == 0 {
			return
		}
		if letter == 'H' {
			supports := uint64(1023 - 256) // everything but leases
			writeFrame('H', uint64(1), "etcd raft", "3.4.23", supports)
			output.Flush()
			continue
		}
		number := f.number()
		if letter == 'C' {
			delete(servers, number)
			continue
		}
		if letter == 'B' {
			servers[number] = start(number, &f)
		} else {
			servers[number].handle(&f)
		}
		servers[number].handleReady()
		servers[number].writeStatus()
		output.Flush()
	}
}
