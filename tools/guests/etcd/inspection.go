// Checks what the library tells an application that asks. The etcd server promotes learners by
// Status, but the adapter otherwise reads private fields, because that is cheaper.

package main

import (
	"encoding/json"
	"errors"
	"maps"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

func (s *server) inspect() {
	status := s.node.Status()
	s.require(json.Valid(must(status.MarshalJSON())), "Status is no valid JSON")
	s.checkProgress(status.Progress)
	s.checkConfig(status.Config)
	s.checkStorageErrors()
}

// checkProgress compares Status.Progress, which only a leader has, and WithProgress with the
// library's own records.
func (s *server) checkProgress(inStatus map[uint64]tracker.Progress) {
	actual := s.inner.tracker.Progress
	isSame := func(copied tracker.Progress, original *tracker.Progress) bool {
		copied.Inflights = original.Inflights
		return copied == *original
	}
	if *s.inner.state == raft.StateLeader {
		s.require(maps.EqualFunc(inStatus, actual, isSame), "Status has a wrong Progress")
	}
	visited := map[uint64]tracker.Progress{}
	s.raw.WithProgress(func(id uint64, kind raft.ProgressType, progress tracker.Progress) {
		progress.IsLearner = kind == raft.ProgressTypeLearner
		visited[id] = progress
	})
	s.require(maps.EqualFunc(visited, actual, isSame), "WithProgress has a wrong Progress")
}

// checkConfig compares Status.Config with the members in use. It is a copy, so the caller may
// change it.
func (s *server) checkConfig(copied tracker.Config) {
	actual := &s.inner.tracker.Config
	s.require(maps.Equal(copied.Voters[0], actual.Voters[0]) &&
		maps.Equal(copied.Voters[1], actual.Voters[1]) &&
		maps.Equal(copied.Learners, actual.Learners) &&
		maps.Equal(copied.LearnersNext, actual.LearnersNext), "Status has wrong members")
	s.require(copied.AutoLeave == actual.AutoLeave, "Status has a wrong AutoLeave")

	before := actual.String()
	clear(copied.Voters[0])
	clear(copied.Voters[1])
	clear(copied.Learners)
	clear(copied.LearnersNext)
	s.require(actual.String() == before, "Status shares its members with the library")
}

// checkStorageErrors makes calls that come too late. The etcd server relies on their errors if a
// leader's snapshot overtakes its own, whereas the adapter compares the indexes first.
func (s *server) checkStorageErrors() {
	storage := s.disk.MemoryStorage
	expect := func(err, wanted error) {
		s.require(errors.Is(err, wanted), "MemoryStorage returns a wrong error")
	}
	compacted := must(storage.FirstIndex()) - 1
	expect(storage.Compact(compacted), raft.ErrCompacted)
	_, err := storage.Term(must(storage.LastIndex()) + 1)
	expect(err, raft.ErrUnavailable)

	if stored := must(storage.Snapshot()); !raft.IsEmptySnap(stored) {
		_, err = storage.CreateSnapshot(get(stored.Metadata.Index), &pb.ConfState{}, nil)
		expect(err, raft.ErrSnapOutOfDate)
		expect(storage.ApplySnapshot(stored), raft.ErrSnapOutOfDate)
	}
}
