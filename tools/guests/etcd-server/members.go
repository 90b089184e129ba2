// Changes the members, and moves the leadership.

package main

import (
	"cmp"
	"context"
	"slices"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"

	"whitewater/ww"
)

const mostServers = 64

var machineByURL = map[string]uint64{}

func init() {
	for id := uint64(1); id <= mostServers; id++ {
		machineByURL[urlOf(id, peerPort).String()] = id
	}
}

// machineOf returns Whitewater's ID for a member. It uses the member's address, because a member
// has no name until it has started.
func machineOf(member *membership.Member) uint64 { return machineByURL[member.PeerURLs[0]] }

func membersOf(etcdMembers []*membership.Member) (members []ww.Member) {
	for _, etcdMember := range etcdMembers {
		member := ww.Member{ID: machineOf(etcdMember)}
		if !etcdMember.IsLearner {
			member.Voter = 1
		}
		members = append(members, member)
	}
	slices.SortFunc(members, func(a, b ww.Member) int { return cmp.Compare(a.ID, b.ID) })
	return members
}

func includes(members []ww.Member, id uint64) bool {
	return slices.ContainsFunc(members, func(member ww.Member) bool { return member.ID == id })
}

// memberID returns etcd's ID for the member on a machine, or 0.
func (s *server) memberID(machine uint64) uint64 {
	for id, member := range *s.members {
		if machineOf(member) == machine {
			return uint64(id)
		}
	}
	return 0
}

// Change makes one change of members through etcd's API. It may fail, and Whitewater asks again.
func (s *server) Change(step []ww.Change) {
	change := step[0]
	urls := []string{urlOf(change.ID, peerPort).String()}
	s.attempt("a change of members", func(ctx context.Context) (err error) {
		switch change.Kind {
		case ww.AddLearner:
			_, err = s.admin.MemberAddAsLearner(ctx, urls)
		case ww.AddVoter:
			_, err = s.admin.MemberAdd(ctx, urls)
		case ww.Promote:
			_, err = s.admin.MemberPromote(ctx, s.memberID(change.ID))
		case ww.Remove:
			_, err = s.admin.MemberRemove(ctx, s.memberID(change.ID))
		}
		return err
	})
}

func (s *server) Transfer(to uint64) {
	s.attempt("a transfer", func(ctx context.Context) error {
		_, err := s.admin.MoveLeader(ctx, s.memberID(to))
		return err
	})
}

func isLearner(member ww.Member) bool { return member.Voter == 0 }

// firstLearners returns the learners that the scenario starts with. All servers compute the same
// etcd IDs for them, so each can tell a learner that hasn't been added yet from a removed one.
func firstLearners(initial []ww.Member) (learners []*membership.Member) {
	for _, member := range initial {
		if isLearner(member) {
			urls := types.URLs{*urlOf(member.ID, peerPort)}
			learners = append(learners, membership.NewMemberAsLearner("", urls, "", nil))
		}
	}
	return learners
}

// addFirstLearners adds the scenario's initial learners whenever this server leads, and returns
// once all have been added. etcd can't start a new cluster with learners in it.
func (s *server) addFirstLearners() {
	for missing := s.missingLearners(); len(missing) > 0; missing = s.missingLearners() {
		if s.latest.Role == ww.Leader {
			s.attempt("adding a learner", func(ctx context.Context) error {
				ctx, cancel := context.WithTimeout(ctx, s.ElectionTimeoutMin)
				defer cancel()
				_, err := s.core.AddMember(ctx, *missing[0])
				return err
			})
		}
		time.Sleep(s.HeartbeatInterval)
	}
}
