//go:build etcd35

// Holds the imports and settings that are specific to etcd 3.5.

package main

import (
	"net/url"
	"reflect"
	"slices"
	_ "unsafe" // for go:linkname

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/wal"
)

// supportsLearners is off, because etcd 3.5 allows one learner, but a scenario may ask for more.
const supportsLearners = 0

var hasLog = wal.Exist

func (v versioned) applyTo(c *embed.Config) {
	// A patch release renamed these fields.
	set := func(urls []url.URL, names ...string) {
		isMeant := func(name string) bool { return slices.Contains(names, name) }
		reflect.ValueOf(c).Elem().FieldByNameFunc(isMeant).Set(reflect.ValueOf(urls))
	}
	set(v.peerURLs, "LPUrls", "ListenPeerUrls")
	set(v.peerURLs, "APUrls", "AdvertisePeerUrls")
	set(v.openClientURLs, "LCUrls", "ListenClientUrls")
	set(v.clientURLs, "ACUrls", "AdvertiseClientUrls")
	c.ExperimentalCompactionBatchLimit = v.compactionBatch
	c.ExperimentalWatchProgressNotifyInterval = v.progressInterval
	wal.SegmentSizeBytes = int64(v.segmentBytes)
}

//go:linkname chanBufLen go.etcd.io/etcd/server/v3/mvcc.chanBufLen
var chanBufLen int

//go:linkname watchBatchMaxRevs go.etcd.io/etcd/server/v3/mvcc.watchBatchMaxRevs
var watchBatchMaxRevs int

//go:linkname restoreChunkKeys go.etcd.io/etcd/server/v3/mvcc.restoreChunkKeys
var restoreChunkKeys int

//go:linkname defragLimit go.etcd.io/etcd/server/v3/mvcc/backend.defragLimit
var defragLimit int
