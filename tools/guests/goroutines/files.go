// Runs the Raft on its own storage code, ./raft/store, if the option `store` is `files`.

package main

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"time"

	"example/raft"
	"example/raft/store"
	"whitewater/sim"
	"whitewater/ww"
)

var mistake store.Mistake

func init() {
	choices := fmt.Sprint("one of ", store.Mistakes)
	flag.Func("mistake", "use files, with a mistake: "+choices, func(name string) error {
		if mistake = store.Mistake(name); !slices.Contains(store.Mistakes, mistake) {
			return errors.New("choose " + choices)
		}
		return nil
	})
}

// withFiles adds the options `store` and `rot` to an adapter, and forced clusters. It returns the
// arguments for sim.Main.
func withFiles(adapter sim.Adapter) (sim.Adapter, func(*sim.Node) sim.Server) {
	adapter.Supports |= ww.SupportsFiles | ww.SupportsShutdown | ww.SupportsForcedCluster
	adapter.Options = []ww.Option{{Name: "store", Values: "save files"}}
	adapter.FilesOption = "store"
	adapter.Checked = ww.CheckedFiles{Log: "data/log", Meta: "data/meta"}
	adapter.Options = append(adapter.Options, ww.Option{Name: "rot", Values: "off on"})
	adapter.RotOption = "rot"
	if mistake != "" { // without a FilesOption, each run has files
		adapter.Version, adapter.FilesOption = string(mistake), ""
		adapter.Options[0].Values = "files"
	}
	if forceMistake != "" {
		adapter.Version = forceMistake
	}
	return adapter, func(n *sim.Node) sim.Server {
		if n.HasFiles() {
			return startWithFiles(n)
		}
		s := &server{node: n}
		s.startOrForce(s, savedState(n))
		return s
	}
}

// serverWithFiles replaces those methods of a server that concern the disk.
type serverWithFiles struct {
	server
	store *store.Store
}

func startWithFiles(n *sim.Node) *serverWithFiles {
	files, saved, err := store.Open(sim.Folder+"/data", mistake)
	if err != nil {
		n.Halt(err)
	}
	s := &serverWithFiles{server{node: n}, files}
	n.Recover(func() (ww.Save, error) {
		keys, err := s.readIndexes()
		return ww.Save{Term: uint64(saved.Term), VotedFor: uint64(saved.VotedFor),
			FirstIndex: 1, Entries: entriesOf(saved.Log...), Keys: keys}, err
	})
	s.startOrForce(s, saved)
	return s
}

// readIndexes returns the indexes that force.go has saved, and also puts them into Node.Keys.
func (s *serverWithFiles) readIndexes() (keys []ww.Key, _ error) {
	for _, name := range []string{ww.CommittedKey, cutKey} {
		index, err := s.store.Index(name)
		if err != nil {
			return nil, err
		}
		if index != 0 {
			key := indexKey(name, index)
			keys = append(keys, key)
			s.node.Keys[name] = key.Value
		}
	}
	return keys, nil
}

func (s *serverWithFiles) saveIndex(name string, index int) {
	change := ww.Save{Keys: []ww.Key{indexKey(name, index)}}
	s.retry(func() error {
		return s.node.Persist(change, func() error { return s.store.SaveIndex(name, index) })
	})
}

// Save writes either the new entries, or the term and the vote. The Raft never changes both.
func (s *serverWithFiles) Save(state raft.State, first int) {
	s.retry(func() error {
		if first <= len(state.Log) {
			return s.saveEntries(first, state.Log[first-1:])
		}
		return s.saveVote(state.Term, state.VotedFor)
	})
}

func (s *serverWithFiles) saveVote(term, votedFor int) error {
	change := ww.Save{Term: uint64(term), VotedFor: uint64(votedFor)}
	return s.node.Persist(change, func() error { return s.store.SaveVote(term, votedFor) })
}

func (s *serverWithFiles) saveEntries(first int, entries []raft.Entry) error {
	change := ww.Save{FirstIndex: uint64(first), Entries: entriesOf(entries...)}
	return s.node.Persist(change, func() error {
		if err := s.store.Append(first, entries); err != nil {
			return err
		}
		return s.store.Sync()
	})
}

// Apply reads the command back from the file, like a Raft whose log doesn't fit into memory.
func (s *serverWithFiles) Apply(index int, _ []byte) {
	var entry *raft.Entry
	s.retry(func() (err error) {
		s.node.Load(uint64(index), func() (*ww.Entry, error) {
			if entry, err = s.store.Entry(index); entry == nil {
				return nil, err
			}
			return &entriesOf(*entry)[0], nil
		})
		return err
	})
	s.server.Apply(index, entry.Command)
}

// retry waits out a failed read, a failed write, or a full disk. It halts after a failed sync.
func (s *serverWithFiles) retry(call func() error) {
	for err := call(); err != nil; err = call() {
		if errors.Is(err, store.ErrBroken) {
			s.node.Halt(err)
		}
		time.Sleep(s.node.HeartbeatInterval)
	}
}

func (s *serverWithFiles) Shutdown() {
	if err := s.store.Close(); err != nil {
		s.node.Halt(err)
	}
}

// Shutdown does nothing, because a server without its own store has no files to close.
func (s *server) Shutdown() {}
