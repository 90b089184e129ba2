// Does what an operator may have to do after --force-new-cluster.

package main

import (
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
)

// placeholderURL is the address with which a forced member adds itself, if its committed entries
// don't name it. That happens if n3 is killed in its first start, just after it has created its
// log (a_survivor_has_an_empty_log.scenario).
const placeholderURL = "http://localhost:2380"

// correctOwnURL replaces the placeholder, as `etcdctl member update` does. Otherwise, no newcomer
// could reach this member.
func (s *server) correctOwnURL() {
	urls := []string{urlOf(s.ID, peerPort).String()}
	for s.lifetime.Err() == nil && s.hasPlaceholderURL() {
		if _, err := s.admin.MemberUpdate(s.lifetime, s.memberID(s.ID), urls); err != nil {
			s.Logf("adapter: correcting the address failed: %v", err)
			time.Sleep(s.HeartbeatInterval)
		}
	}
}

func (s *server) hasPlaceholderURL() bool {
	self := (*s.members)[types.ID(s.memberID(s.ID))]
	return self != nil && self.PeerURLs[0] == placeholderURL
}
