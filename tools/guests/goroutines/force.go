// Forces a new cluster from one survivor. That keeps its whole log, as hashicorp/raft does. With
// -save-commits, it keeps only what its disk records as committed, as etcd does.

package main

import (
	"errors"
	"flag"
	"fmt"
	"strconv"
	"time"

	"example/raft"
	"whitewater/sim"
	"whitewater/ww"
)

const (
	dropCommitted = "drop-committed" // the log is cut one entry too early
	cutAgain      = "cut-again"      // the cut stays on disk, and each later start repeats it
)

// cutKey names the index at which the mistake cutAgain cuts the log.
const cutKey = "cut"

var (
	savesCommits = flag.Bool("save-commits", false, "save the commit index now and then")
	forceMistake string
)

func init() {
	const choices = dropCommitted + " or " + cutAgain
	flag.Func("force-mistake", "save commits, and force a cluster with a mistake: "+choices,
		func(name string) error {
			if name != dropCommitted && name != cutAgain {
				return errors.New("choose " + choices)
			}
			forceMistake, *savesCommits = name, true
			return nil
		})
}

// An indexHost can also save an index under a name. The next start finds it in Node.Keys.
type indexHost interface {
	raft.Host
	saveIndex(name string, index int)
}

// startOrForce starts the Raft, unless Whitewater asks for a new cluster. Then the process ends
// after it has changed the disk, like an operator's tool, and a usual start follows.
func (s *server) startOrForce(host indexHost, saved raft.State) {
	if s.node.ForcesCluster {
		forceCluster(s.node, host, saved)
		s.node.Leave()
	}
	if cut := savedIndex(s.node, cutKey); cut != 0 {
		saved.Log = saved.Log[:min(cut, len(saved.Log))]
	}
	s.startRaft(host, saved)
	if *savesCommits {
		go s.saveCommits(host)
	}
}

func forceCluster(n *sim.Node, host indexHost, saved raft.State) {
	last := len(saved.Log)
	if *savesCommits {
		last = min(last, savedIndex(n, ww.CommittedKey))
	}
	if forceMistake == dropCommitted && last > 0 {
		last--
	}
	end := raft.ForceCluster(host, saved, last)
	if forceMistake == cutAgain {
		host.saveIndex(cutKey, end)
	}
}

// saveCommits saves the commit index in the background, so the disk lags behind the server.
func (s *server) saveCommits(host indexHost) {
	saved := savedIndex(s.node, ww.CommittedKey)
	for range time.Tick(s.node.ElectionTimeoutMin) {
		if *s.commitIndex > saved {
			saved = *s.commitIndex
			host.saveIndex(ww.CommittedKey, saved)
		}
	}
}

func (s *server) saveIndex(name string, index int) {
	s.node.Save(ww.Save{Keys: []ww.Key{indexKey(name, index)}})
}

func indexKey(name string, index int) ww.Key {
	return ww.Key{Name: name, Value: fmt.Append(nil, index)}
}

// savedIndex returns the index that this start has found under a name, or else 0.
func savedIndex(n *sim.Node, name string) int {
	index, _ := strconv.Atoi(string(n.Keys[name]))
	return index
}
