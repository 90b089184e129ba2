// Watches all keys, so each watch must get each revision: once, whole, and in order.
//
// The watches of a server share a stream, as those of etcd's client do. We read it ourselves,
// because that client buffers without a limit, so the server would never meet a slow reader.

package main

import (
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"whitewater/sim"
)

const (
	mostWatches = 4  // on one server; a further one cancels the oldest
	allWatches  = -1 // the ID in the response to a request for progress
	firstChange = 2  // the empty store has revision 1
)

type watchStream struct {
	server      *server
	api         pb.WatchClient
	sending     sync.Mutex
	stream      pb.Watch_WatchClient // nil until the first request
	watches     []*watch             // watches[i] has the watch ID i+1
	pausedUntil time.Time
}

type watch struct {
	request    *pb.WatchCreateRequest
	isActive   bool
	createdAt  int64           // the revision in the response that confirmed the watch
	subscriber *sim.Subscriber // nil until the first event or progress notification
}

func (o *operation) watchPresent() error { return o.watchFrom(0) }
func (o *operation) watchFuture() error  { return o.watchFrom(o.revision + 1 + o.distance()) }

// watchPast starts a watch at a recent revision, or at the oldest one that isn't compacted.
func (o *operation) watchPast() error {
	if o.tossCoin() {
		return o.watchFrom(1)
	}
	return o.watchFrom(max(1, o.revision-o.distance()))
}

func (o *operation) watchFrom(revision int64) error {
	return o.watches.create(&pb.WatchCreateRequest{
		StartRevision: revision, PrevKv: o.tossCoin(), ProgressNotify: o.tossCoin()})
}

// pauseWatches stops reading the stream for up to two election timeouts.
func (o *operation) pauseWatches() error {
	pause := time.Duration(o.random.Int64N(int64(2 * o.ElectionTimeoutMin)))
	o.watches.pausedUntil = time.Now().Add(pause)
	return nil
}

func (o *operation) requestProgress() error {
	return o.watches.send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{
		ProgressRequest: &pb.WatchProgressRequest{}}})
}

// create starts a watch on all keys, and cancels the oldest one if there are more than mostWatches.
func (w *watchStream) create(request *pb.WatchCreateRequest) error {
	w.watches = append(w.watches, &watch{request: request})
	id := int64(len(w.watches))
	request.Key, request.RangeEnd, request.WatchId = []byte{0}, []byte{0}, id
	w.server.Logf("adapter: watch %d has the start revision %d", id, request.StartRevision)
	err := w.send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
		CreateRequest: request}})
	if err != nil || id <= mostWatches {
		return err
	}
	return w.send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CancelRequest{
		CancelRequest: &pb.WatchCancelRequest{WatchId: id - mostWatches}}})
}

func (w *watchStream) send(request *pb.WatchRequest) (err error) {
	w.sending.Lock()
	defer w.sending.Unlock()
	if w.stream == nil {
		if w.stream, err = w.api.Watch(w.server.lifetime); err != nil {
			return err
		}
		go w.read()
	}
	return w.stream.Send(request)
}

// read passes each response to its watch, or to all of them, until the stream ends. It waits while
// the stream is paused, like a slow client.
func (w *watchStream) read() {
	for {
		response, err := w.stream.Recv()
		if err != nil {
			w.server.Logf("adapter: the stream of watches has ended: %v", err)
			return
		}
		if response.WatchId != allWatches {
			w.receive(w.watches[response.WatchId-1], response)
		} else if !response.Canceled {
			for _, watch := range w.watches {
				w.receive(watch, response)
			}
		}
		time.Sleep(time.Until(w.pausedUntil))
	}
}

// receive handles one response for a watch. If a compaction has canceled the watch, it begins a new
// one at the oldest revision that is left. A response without events reports progress.
func (w *watchStream) receive(to *watch, response *pb.WatchResponse) {
	switch revision := response.Header.Revision; {
	case response.Created:
		to.isActive, to.createdAt = true, revision
	case !to.isActive:
	case response.Canceled:
		to.isActive = false
		if oldest := response.CompactRevision; oldest != 0 {
			// Create the new watch in a goroutine, because the server may accept no request until
			// this goroutine has read more responses.
			go w.create(&pb.WatchCreateRequest{StartRevision: oldest,
				PrevKv: to.request.PrevKv, ProgressNotify: to.request.ProgressNotify})
		}
	case len(response.Events) > 0:
		w.deliver(to, response.Events)
	case to.hasBegunBy(revision):
		w.subscriberOf(to, revision+1).Progress(uint64(revision))
	}
}

// hasBegunBy returns false if a progress notification for this revision predates the watch. Say a
// watch without a start revision is created at revision 52, and then gets a late notification for
// the whole stream, for 46. That doesn't mean that it must deliver 47 to 52.
func (w *watch) hasBegunBy(revision int64) bool {
	return w.subscriber != nil || w.request.StartRevision != 0 || revision >= w.createdAt
}

// deliver reports a watch's events to the checks. The events of one revision become one
// observation, because a transaction changes several keys at once.
func (w *watchStream) deliver(to *watch, events []*mvccpb.Event) {
	var written changes
	for i, event := range events {
		if event.Type == clientv3.EventTypeDelete {
			written.remove(event.Kv.Key)
		} else {
			written.put(event.Kv.Key, event.Kv.Value)
		}
		revision := event.Kv.ModRevision
		if i+1 == len(events) || events[i+1].Kv.ModRevision != revision {
			w.subscriberOf(to, revision).Observe(uint64(revision), written.text())
			written = nil
		}
		w.server.observeEvent(event)
	}
}

// subscriberOf returns the watch's Subscriber, and creates it at the first response. `next` is the
// first revision that this response delivers or leaves to later ones.
//
// A watch without a start revision must deliver all revisions after createdAt. It may deliver more:
// etcd registers it at revision 7, applies a put, and then confirms the watch with revision 8.
func (w *watchStream) subscriberOf(watcher *watch, next int64) *sim.Subscriber {
	if watcher.subscriber == nil {
		from := watcher.request.StartRevision
		if from == 0 {
			from = min(next, watcher.createdAt+1)
		}
		watcher.subscriber = w.server.Subscribe(sequenceOfChanges, uint64(max(from, firstChange)))
	}
	return watcher.subscriber
}
