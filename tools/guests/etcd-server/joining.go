// Starts etcd as one of the cluster's first members, or as a member that joins later.

package main

import (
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

// peerTimeout is how long we wait for another member. etcd's first start waits as long.
const peerTimeout = time.Second

// failedToJoin matches the errors with which a new member gives up: it has reached no other member,
// or that one lists other members than the new one expected.
var failedToJoin = regexp.MustCompile(`^(cannot fetch cluster info|error validating peerURLs|` +
	`incompatible with current running cluster)`)

// startOrJoin starts etcd. If this machine has no log and isn't one of the first voters, it waits
// until the cluster has added it as a member.
func startOrJoin(m *whole.Machine) (*embed.Etcd, error) {
	founders := slices.DeleteFunc(slices.Clone(m.Members), isLearner)
	if hasLog(sim.Folder + "/member/wal") {
		return embed.StartEtcd(configure(m, founders))
	}
	if includes(founders, m.ID) {
		awaitPredecessor(m)
		return embed.StartEtcd(configure(m, founders))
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

// awaitPredecessor waits, for up to peerTimeout, until the server with the next lower ID answers.
// At its first start, etcd asks each peer whether it has been a member before, and answers nobody
// meanwhile. Five servers that started together would wait for each other for four seconds.
func awaitPredecessor(m *whole.Machine) {
	for began := time.Now(); m.ID > 1 && time.Since(began) < peerTimeout; {
		if _, err := askForMembers(whole.Host(m.ID - 1)); err == nil {
			return
		}
		time.Sleep(m.HeartbeatInterval)
	}
}

// awaitCaller returns the host of the first member that connects to this machine. Members connect
// once they have added it, so a waiting machine needn't poll, nor know who the members are by now.
func awaitCaller(id uint64) string {
	listener := must(net.Listen("tcp", urlOf(id, peerPort).Host))
	defer listener.Close()
	connection := must(listener.Accept())
	defer connection.Close()
	return connection.RemoteAddr().(*net.TCPAddr).IP.String()
}

func askForMembers(host string) ([]ww.Member, error) {
	client := http.Client{Timeout: peerTimeout, Transport: &http.Transport{DisableKeepAlives: true}}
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
