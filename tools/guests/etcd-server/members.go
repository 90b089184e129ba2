// Adds, starts, and removes members as an operator does, and moves the leadership.

package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"slices"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"

	"whitewater/sim"
	"whitewater/whole"
	"whitewater/ww"
)

const mostServers = 64

var machineByURL = map[string]uint64{}

func init() {
	for id := uint64(1); id <= mostServers; id++ {
		machineByURL[urlOf(id, peerPort).String()] = id
	}
}

// machineOf goes by the address, because a member has no name until it has started.
func machineOf(member *membership.Member) uint64 { return machineByURL[member.PeerURLs[0]] }

func membersOf(all []*membership.Member) (members []ww.Member) {
	for _, each := range all {
		member := ww.Member{ID: machineOf(each)}
		if !each.IsLearner {
			member.Voter = 1
		}
		members = append(members, member)
	}
	slices.SortFunc(members, func(a, b ww.Member) int { return cmp.Compare(a.ID, b.ID) })
	return members
}

func includes(members []ww.Member, id uint64) bool {
	return slices.ContainsFunc(members, func(each ww.Member) bool { return each.ID == id })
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

// A new member gives up if it reaches no other, or one that knows other members than it was told.
var failedToJoin = regexp.MustCompile(`^(cannot fetch cluster info|error validating peerURLs|` +
	`incompatible with current running cluster)`)

// startOrJoin starts etcd. On a spare machine, it first waits until that has been added.
func startOrJoin(m *whole.Machine) (*embed.Etcd, error) {
	if includes(m.Members, m.ID) || hasLog(sim.Folder+"/member/wal") {
		return embed.StartEtcd(configure(m, m.Members))
	}
	for {
		members, err := askForMembers(awaitCaller(m.ID))
		if err == nil && includes(members, m.ID) {
			config := configure(m, members)
			config.ClusterState = embed.ClusterStateFlagExisting
			etcd, err := embed.StartEtcd(config)
			if err == nil || !failedToJoin.MatchString(err.Error()) {
				return etcd, err
			}
			m.Logf("adapter: joining failed: %v", err)
		}
		time.Sleep(m.HeartbeatInterval)
	}
}

// awaitCaller returns the host of the first member that connects. All do once they have added this
// machine, so a spare needn't poll, nor know who the members are by now.
func awaitCaller(id uint64) net.IP {
	listener, err := net.Listen("tcp", urlOf(id, peerPort).Host)
	check(err)
	defer listener.Close()
	connection, err := listener.Accept()
	check(err)
	defer connection.Close()
	return connection.RemoteAddr().(*net.TCPAddr).IP
}

func askForMembers(host net.IP) ([]ww.Member, error) {
	client := http.Client{
		Timeout: 2 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := client.Get(fmt.Sprintf("http://%v:%d/members", host, peerPort))
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var members []*membership.Member
	if err := json.NewDecoder(response.Body).Decode(&members); err != nil {
		return nil, err
	}
	return membersOf(members), nil
}
