// The state machine, and the service for clients.

package main

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"sync"
	"time"
)

// Command reads or writes a key.
type Command struct {
	IsPut      bool
	Key, Value string
}

// Reply has the value of the key after the command.
type Reply struct {
	Value  string
	Exists bool
}

// entry is a command in the log. Its ticket finds the client that waits for it.
type entry struct {
	Command
	Ticket uint64
}

const errNotLeader = "this server doesn't lead"

// Table holds the keys.
type Table struct {
	mu      sync.Mutex
	values  map[string]string
	waiting map[uint64]chan Reply // the clients that wait for a reply, by their entry's ticket
}

func newTable() *Table {
	return &Table{values: map[string]string{}, waiting: map[uint64]chan Reply{}}
}

// Execute sends even a read through the log. After a timeout, the command may still take effect.
func (t *Table) Execute(command Command, reply *Reply) error {
	if *hasLocalReads && !command.IsPut {
		t.locked(func() { reply.Value, reply.Exists = t.values[command.Key] })
		return nil
	}
	ticket, applied := rand.Uint64(), make(chan Reply, 1)
	t.locked(func() { t.waiting[ticket] = applied })
	defer t.locked(func() { delete(t.waiting, ticket) })
	data, err := json.Marshal(entry{command, ticket})
	if err != nil {
		return err
	} else if !consensus.Propose(data) {
		return errors.New(errNotLeader)
	}
	select {
	case *reply = <-applied:
		return nil
	case <-time.After(4 * *election):
		return errors.New("timed out")
	}
}

// Apply gets each committed command from the Raft.
func (t *Table) Apply(_ int, data []byte) {
	var e entry
	check(json.Unmarshal(data, &e))
	t.locked(func() {
		if e.IsPut {
			t.values[e.Key] = e.Value
		}
		if applied := t.waiting[e.Ticket]; applied != nil {
			value, exists := t.values[e.Key]
			applied <- Reply{value, exists}
		}
	})
}

func (t *Table) locked(action func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	action()
}
