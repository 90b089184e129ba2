// Reports what etcd's responses say about its history. Each position is a revision:
//
//	revision        its changes, from writes and from watches
//	key-x           the key x after it, from reads, events, and previous values
//	store           all keys after it, from reads of old revisions
//	hash-since-7    etcd's hash up to it, if the history is compacted at 7
//
// So the adapter needs no model of etcd. If n1 answers a put with revision 9, and a watch on n2
// gets another change for 9, or goes from 8 to 10, Whitewater notices.

package main

import (
	"fmt"
	"hash/crc64"
	"regexp"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const sequenceOfChanges = "revision"

// changes lists the puts and deletes of one revision as text, in their order.
type changes []string

func (c *changes) put(key, value []byte) { *c = append(*c, fmt.Sprintf("put %s %s", key, value)) }
func (c *changes) remove(key []byte)     { *c = append(*c, fmt.Sprintf("delete %s", key)) }
func (c *changes) text() []byte          { return []byte(strings.Join(*c, ", ")) }

func describe(kv *mvccpb.KeyValue) string {
	if kv == nil {
		return "no such key"
	}
	return fmt.Sprintf("%s=%s (revision %d, version %d, created %d)",
		kv.Key, kv.Value, kv.ModRevision, kv.Version, kv.CreateRevision)
}

var fitsInName = regexp.MustCompile(`^[a-z0-9]{1,16}$`)

// observeKey reports the state of a key after a revision. nil means that it doesn't exist.
func (s *server) observeKey(key []byte, revision int64, kv *mvccpb.KeyValue) {
	sequence, text := "key-"+string(key), []byte(describe(kv))
	if !fitsInName.Match(key) {
		sequence = fmt.Sprintf("key-hashed-%x", crc64.Checksum(key, crc64.MakeTable(crc64.ECMA)))
	}
	s.Observe(sequence, uint64(revision), text)
	if kv != nil && kv.ModRevision != revision {
		s.Observe(sequence, uint64(kv.ModRevision), text)
	}
}

// A result is the response to an operation that isn't a transaction. Exactly one field is set.
type result struct {
	op     clientv3.Op
	get    *pb.RangeResponse
	put    *pb.PutResponse
	remove *pb.DeleteRangeResponse
}

// resultsOf pairs each operation with its response. For a transaction, those are the operations of
// the branch that etcd has taken.
func resultsOf(op clientv3.Op, r clientv3.OpResponse) (*pb.ResponseHeader, []result) {
	switch {
	case op.IsGet():
		return r.Get().Header, []result{{op: op, get: (*pb.RangeResponse)(r.Get())}}
	case op.IsPut():
		return r.Put().Header, []result{{op: op, put: (*pb.PutResponse)(r.Put())}}
	case op.IsDelete():
		return r.Del().Header, []result{{op: op, remove: (*pb.DeleteRangeResponse)(r.Del())}}
	}
	_, branch, otherwise := op.Txn()
	if !r.Txn().Succeeded {
		branch = otherwise
	}
	var results []result
	for i, response := range r.Txn().Responses {
		results = append(results, result{branch[i], response.GetResponseRange(),
			response.GetResponsePut(), response.GetResponseDeleteRange()})
	}
	return r.Txn().Header, results
}

// observeResponse reports the keys and changes that a response shows, and returns its revision.
//
// REQUIRES: writes ask for previous values. A get has one key, and no write of it follows in op.
func (s *server) observeResponse(op clientv3.Op, response clientv3.OpResponse) int64 {
	header, results := resultsOf(op, response)
	var written changes
	for _, result := range results {
		switch key := result.op.KeyBytes(); {
		case result.get != nil:
			s.observeKey(key, header.Revision, first(result.get.Kvs))
		case result.put != nil:
			written.put(key, result.op.ValueBytes())
			s.observeKey(key, header.Revision-1, result.put.PrevKv)
		default:
			for _, previous := range result.remove.PrevKvs {
				written.remove(previous.Key)
				s.observeKey(previous.Key, header.Revision-1, previous)
			}
		}
	}
	if len(written) > 0 {
		s.Observe(sequenceOfChanges, uint64(header.Revision), written.text())
	}
	return header.Revision
}

func (s *server) observeEvent(event *mvccpb.Event) {
	key, revision, after := event.Kv.Key, event.Kv.ModRevision, event.Kv
	if event.Type == clientv3.EventTypeDelete {
		after = nil
	}
	// If an event has no previous value, that value may have been compacted. So the key is only
	// known to have been absent if this event creates it.
	if event.PrevKv != nil || event.Kv.CreateRevision == revision {
		s.observeKey(key, revision-1, event.PrevKv)
	}
	s.observeKey(key, revision, after)
}

func (s *server) observeStore(revision int64, pairs []*mvccpb.KeyValue) {
	text := fmt.Appendf(nil, "%d keys", len(pairs))
	for _, kv := range pairs {
		s.observeKey(kv.Key, revision, kv)
		text = fmt.Appendf(text, ", %s of revision %d", kv.Key, kv.ModRevision)
	}
	s.Observe("store", uint64(revision), text)
}
