// The store for the term and the vote. Each key is a write of its own, as with BoltDB.

package main

import (
	"encoding/binary"
	"errors"

	"whitewater/sim"
	"whitewater/ww"
)

const termKey, voteTermKey, candidateKey = "CurrentTerm", "LastVoteTerm", "LastVoteCand"

type stableStore struct {
	node     *sim.Node
	faults   *storeErrors
	durable  map[string][]byte
	term     uint64   // the term last written, which may not be durable yet
	votedFor uint64   // the candidate voted for in `term`, or 0
	heldBack []ww.Key // with `votes atomic`: LastVoteTerm, until its candidate is written
}

func newStableStore(n *sim.Node, faults *storeErrors) *stableStore {
	s := &stableStore{node: n, faults: faults, durable: n.Keys, term: n.Term, votedFor: n.VotedFor}
	s.durable[termKey] = binary.BigEndian.AppendUint64(nil, n.Term) // 1 at the first start
	return s
}

func (s *stableStore) Get(key []byte) ([]byte, error) {
	if err := s.faults.oneIn(oddsForOthers); err != nil {
		return nil, err
	}
	if value, ok := s.durable[string(key)]; ok {
		return value, nil
	}
	return nil, errors.New("not found") // the library compares the text
}

func (s *stableStore) GetUint64(key []byte) (uint64, error) {
	return s.number(string(key)), s.faults.oneIn(oddsForOthers)
}

func (s *stableStore) SetUint64(key []byte, value uint64) error {
	return s.Set(key, binary.BigEndian.AppendUint64(nil, value))
}

// Set saves a key. The library writes a vote as LastVoteTerm and then LastVoteCand, so Whitewater
// is told of the vote with the second write.
func (s *stableStore) Set(name, value []byte) error {
	if string(name) != termKey { // the library panics on purpose if it can't save its term
		if err := s.faults.oneIn(oddsForOthers); err != nil {
			return err
		}
	}
	keys := []ww.Key{{Name: string(name), Value: value}}
	switch string(name) {
	case termKey:
		s.enter(binary.BigEndian.Uint64(value))
	case voteTermKey:
		if s.node.Options["votes"] == "atomic" {
			s.heldBack = keys
			return nil
		}
	case candidateKey:
		voteTerm := s.number(voteTermKey)
		if s.heldBack != nil {
			voteTerm = binary.BigEndian.Uint64(s.heldBack[0].Value)
			keys = append(keys, s.heldBack...)
		}
		if voteTerm == s.term {
			s.votedFor = idOf(value)
		}
	}
	s.node.Save(ww.Save{Term: s.term, VotedFor: s.votedFor, Keys: keys})
	for _, key := range keys {
		s.durable[key.Name] = key.Value
	}
	return nil
}

func (s *stableStore) enter(term uint64) {
	if term != s.term {
		s.term, s.votedFor = term, 0
	}
}

func (s *stableStore) number(key string) uint64 {
	if value, ok := s.durable[key]; ok {
		return binary.BigEndian.Uint64(value)
	}
	return 0
}

func (s *stableStore) voteIn(term uint64) uint64 {
	if term == s.term {
		return s.votedFor
	}
	return 0
}
