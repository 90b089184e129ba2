// Operations other than client requests, such as a compaction. A scenario asks for one with `do
// NAME on A`, and random scenarios (the swarm) include them, too.

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

var operations = map[string]func(*operation) error{
	"compact":    (*operation).compact,
	"defragment": (*operation).defragment,
	"hash":       (*operation).hash,
	"read-past":  (*operation).readPast,
	"reclaim":    (*operation).reclaim,
	"transact":   (*operation).transact,

	"watch":            (*operation).watchPresent,
	"watch-past":       (*operation).watchPast,
	"watch-future":     (*operation).watchFuture,
	"pause-watches":    (*operation).pauseWatches,
	"request-progress": (*operation).requestProgress,
}

func namesOfOperations() []string { return slices.Sorted(maps.Keys(operations)) }

// An operation holds the context and the random numbers of one call of Operate.
type operation struct {
	*server  // this server's applied revision when the operation began
	ctx      context.Context
	random   *rand.Rand
	revision int64 // the latest one that this server had applied at the beginning
}

// ownKeyPrefix starts each key that an operation writes. A scenario's clients can't use such keys.
const ownKeyPrefix = "own key "

func (s *server) Operate(name string, random uint64) {
	s.attempt(name, func(ctx context.Context) error {
		local, err := s.admin.Get(ctx, ownKeyPrefix, clientv3.WithSerializable())
		if err != nil {
			return err
		}
		choices := rand.New(rand.NewPCG(random, 0))
		err = operations[name](&operation{s, ctx, choices, local.Header.Revision})
		// No operation reads or compacts beyond a revision that this server has reported.
		if errors.Is(err, rpctypes.ErrFutureRev) {
			s.Fail("broken promise: a past revision is called a future one")
		}
		return err
	})
}

// Compact handles a scenario's step `snapshot`. etcd 3.6 takes the snapshot when it applies the
// next entry. In 3.5, which has no ForceSnapshot, nothing happens.
func (s *server) Compact(uint64, []byte) {
	if core, ok := any(s.core).(interface{ ForceSnapshot() }); ok {
		core.ForceSnapshot()
	}
}

func (o *operation) tossCoin() bool { return o.random.IntN(2) == 0 }

// distance returns a random number of revisions to go back, below 64 and usually small.
func (o *operation) distance() int64 { return o.random.Int64N(1 << o.random.IntN(7)) }

// roundRevisions rounds the current revision down to multiples of 1, 4, 16, and so on: 77 gives 77,
// 76, and 64. A server that is asked later, at revision 79, also reports 76 and 64, so the two
// servers' answers can be compared.
func (o *operation) roundRevisions() (revisions []int64) {
	for step := int64(1); step <= o.revision; step *= 4 {
		revisions = append(revisions, o.revision-o.revision%step)
	}
	return slices.Compact(revisions)
}

// compact discards all history, as etcd's guide to maintenance does, or keeps a little.
func (o *operation) compact() error {
	revision := o.revision
	if o.tossCoin() {
		revision = max(1, revision-o.distance())
	}
	return o.compactAt(revision)
}

// reclaim frees the space of a key: it deletes the key, and then the history that still has it.
func (o *operation) reclaim() error {
	const key = ownKeyPrefix + "to reclaim"
	if _, err := o.do(o.ctx, put(key, "unwanted")); err != nil {
		return err
	}
	response, err := o.do(o.ctx, remove(key))
	if err != nil {
		return err
	}
	return o.compactAt(response.Del().Header.Revision)
}

func (o *operation) compactAt(revision int64) error {
	o.Logf("adapter: compacting at revision %d", revision)
	_, err := o.admin.Compact(o.ctx, revision)
	return err
}

// defragment calls the server directly, as its gRPC service does. The client of package v3client
// can't be used, because it has no health notifier, so its Defragment panics.
func (o *operation) defragment() error {
	if core, ok := any(o.core).(interface{ Defragment() error }); ok {
		return core.Defragment()
	}
	return o.core.Backend().Defrag()
}

func (o *operation) hash() error {
	for _, revision := range o.roundRevisions() {
		response, err := o.admin.HashKV(o.ctx, "", revision)
		if err != nil {
			return err
		}
		sequence := fmt.Sprint("hash-since-", max(0, response.CompactRevision))
		o.Observe(sequence, uint64(revision), fmt.Append(nil, response.Hash))
	}
	return nil
}

func (o *operation) readPast() error {
	for _, revision := range o.roundRevisions() {
		response, err := o.admin.Get(o.ctx, "",
			clientv3.WithPrefix(), clientv3.WithRev(revision), clientv3.WithSerializable())
		if err != nil {
			return err
		}
		o.observeStore(revision, response.Kvs)
	}
	return nil
}

// transact changes several keys in one revision, which no request of a client does.
func (o *operation) transact() error {
	var steps []clientv3.Op
	for _, number := range o.random.Perm(3) {
		key := fmt.Sprint(ownKeyPrefix, number)
		write := put(key, fmt.Sprint(o.random.IntN(1e6)))
		if o.random.IntN(3) == 0 {
			write = remove(key)
		}
		steps = append(steps, write, clientv3.OpGet(key))
	}
	if o.random.IntN(4) == 0 {
		steps = []clientv3.Op{remove(ownKeyPrefix, clientv3.WithPrefix())}
	}
	_, err := o.do(o.ctx, clientv3.OpTxn(nil, steps, nil))
	return err
}
