//go:build !etcd35

// Holds the imports and settings that are specific to etcd 3.6 and 3.7.

package main

import (
	_ "unsafe" // for go:linkname

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/wal"

	"whitewater/ww"
)

const supportsLearners = ww.SupportsLearners

var hasLog = wal.Exist

func (v versioned) applyTo(c *embed.Config) {
	c.ListenPeerUrls, c.AdvertisePeerUrls = v.peerURLs, v.peerURLs
	c.ListenClientUrls, c.AdvertiseClientUrls = v.openClientURLs, v.clientURLs
	c.CompactionBatchLimit = v.compactionBatch
	c.WatchProgressNotifyInterval = v.progressInterval
	c.MaxLearners = mostServers
	wal.SegmentSizeBytes = int64(v.segmentBytes)
}

//go:linkname chanBufLen go.etcd.io/etcd/server/v3/storage/mvcc.chanBufLen
var chanBufLen int

//go:linkname watchBatchMaxRevs go.etcd.io/etcd/server/v3/storage/mvcc.watchBatchMaxRevs
var watchBatchMaxRevs int

//go:linkname restoreChunkKeys go.etcd.io/etcd/server/v3/storage/mvcc.restoreChunkKeys
var restoreChunkKeys int

//go:linkname defragLimit go.etcd.io/etcd/server/v3/storage/backend.defragLimit
var defragLimit int
