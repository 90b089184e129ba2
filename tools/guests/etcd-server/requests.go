// Performs the requests of Whitewater's clients.

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"whitewater/ww"
)

func (s *server) Execute(request ww.Request) (answer ww.Result, err error) {
	if s.core.Lead() == 0 { // refuse without a leader, as etcd's WithRequireLeader does
		return answer, ww.ErrNeverHappened
	}
	err = s.call(func(ctx context.Context) error {
		answer, err = s.execute(ctx, request)
		return err
	})
	// Only the text of raft.ErrProposalDropped survives gRPC.
	if err != nil && strings.HasSuffix(err.Error(), "raft proposal dropped") {
		err = errors.Join(ww.ErrNeverHappened, err)
	}
	return answer, err
}

// execute performs a client's request with etcd's own operations.
func (s *server) execute(ctx context.Context, request ww.Request) (answer ww.Result, err error) {
	switch request.Kind {
	case ww.Get:
		var stored *mvccpb.KeyValue
		stored, err = s.get(ctx, request.Key)
		answer.NoMatch = stored == nil
		if stored != nil {
			answer.Value = string(stored.Value)
		}
	case ww.Put:
		_, err = s.do(ctx, put(request.Key, request.Value))
	case ww.Delete:
		_, err = s.do(ctx, remove(request.Key))
	case ww.Cas:
		var hasWritten bool
		isExpected := clientv3.Compare(clientv3.Value(request.Key), "=", request.Expected)
		hasWritten, err = s.putIf(ctx, isExpected, request.Key, request.Value)
		answer.NoMatch = !hasWritten
	case ww.Append:
		err = s.appendTo(ctx, request.Key, request.Value)
	}
	return answer, err
}

func put(key, value string, more ...clientv3.OpOption) clientv3.Op {
	return clientv3.OpPut(key, value, append(more, clientv3.WithPrevKV())...)
}

func remove(key string, more ...clientv3.OpOption) clientv3.Op {
	return clientv3.OpDelete(key, append(more, clientv3.WithPrevKV())...)
}

// get reads a key linearizably, and returns nil if it doesn't exist.
func (s *server) get(ctx context.Context, key string) (*mvccpb.KeyValue, error) {
	response, err := s.do(ctx, clientv3.OpGet(key))
	if err != nil {
		return nil, errors.Join(ww.ErrNeverHappened, err)
	}
	return first(response.Get().Kvs), nil
}

func (s *server) putIf(ctx context.Context, test clientv3.Cmp, key, value string) (bool, error) {
	response, err := s.do(ctx, clientv3.OpTxn([]clientv3.Cmp{test},
		[]clientv3.Op{put(key, value)}, []clientv3.Op{clientv3.OpGet(key)}))
	return err == nil && response.Txn().Succeeded, err
}

// appendTo reads, and then writes if nobody else has, because etcd has no append.
func (s *server) appendTo(ctx context.Context, key, suffix string) error {
	for {
		old, err := s.get(ctx, key)
		if err != nil {
			return err
		} else if old == nil {
			old = &mvccpb.KeyValue{}
		}
		isUnchanged := clientv3.Compare(clientv3.ModRevision(key), "=", old.ModRevision)
		hasWritten, err := s.putIf(ctx, isUnchanged, key, string(old.Value)+suffix)
		if hasWritten || err != nil {
			return err
		}
	}
}

// do performs a linearizable operation, and observes all that its response tells.
func (s *server) do(ctx context.Context, op clientv3.Op) (clientv3.OpResponse, error) {
	kv, earlier := s.kv, s.highestRevision
	if *s.isLearner { // a learner's gRPC port refuses nearly all requests
		kv = s.admin
	}
	response, err := kv.Do(ctx, op)
	if err != nil {
		return response, err
	}
	revision := s.observeResponse(op, response)
	if revision < earlier {
		s.Fail(fmt.Sprintf("broken promise: the revision went back from %d to %d",
			earlier, revision))
	}
	s.highestRevision = max(s.highestRevision, revision)
	return response, nil
}

func first(pairs []*mvccpb.KeyValue) *mvccpb.KeyValue {
	if len(pairs) == 0 {
		return nil
	}
	return pairs[0]
}
