// Holds a promotion back until the learner has caught up. The library leaves that to its users.

package main

import (
	"context"
	"strconv"

	"whitewater/sim"
	"whitewater/ww"
)

// hasCaughtUp returns true if a learner is at most 16 entries behind this server. It asks the
// learner for its Stats, as Consul's autopilot does.
func (s *server) hasCaughtUp(learner uint64) bool {
	const allowedLag = 16 // entries
	wanted := s.raft.LastIndex()
	question := ww.Message{Kind: ww.PlainMessage}
	answer, err := s.Call(context.Background(), learner, question, s.ElectionTimeoutMin)
	if err != nil {
		return false
	}
	var stats map[string]string
	sim.Decode(answer.Data, &stats)
	inLog := must(strconv.ParseUint(stats["last_log_index"], 10, 64))
	inSnapshot := must(strconv.ParseUint(stats["last_snapshot_index"], 10, 64))
	return max(inLog, inSnapshot)+allowedLag >= wanted
}

// Handle answers the request of hasCaughtUp, which is the only message without data. It passes all
// other messages to the transport.
func (s *server) Handle(from uint64, request ww.Message) (reply ww.Message, ok bool) {
	if len(request.Data) == 0 {
		return ww.Message{Kind: ww.PlainMessage, Data: sim.Encode(s.raft.Stats())}, true
	}
	s.transport.connections.receive(from, request)
	return reply, false
}
