// The switches of the library, and the choices that it leaves to its user.

package main

import (
	"time"

	"go.etcd.io/raft/v3"

	"whitewater/ww"
)

// options lists the settings that a scenario can choose. Two of the library's are left out, because
// the library warns of them: ReadOnlyLeaseBased is unsafe if a clock pauses, and
// DisableConfChangeValidation needs a validation of the user's own.
var options = []ww.Option{
	// How the adapter drives the library: through a RawNode; through a RawNode that gets all
	// proposals that arrived during a save as one message; or through a Node, with its goroutine.
	{Name: "interface", Values: "raw-node batching-raw-node node"},
	// With blocking, the whole server waits for a save. With background, the library takes events
	// meanwhile, but returns no new Ready. With async, saves overlap (AsyncStorageWrites).
	{Name: "storage", Values: "blocking background async"},
	// How the entries, the HardState, and the snapshot of one Ready are split into saves.
	{Name: "saves", Values: "entries-first atomic snapshot-last"},
	// Whether a HardState that needs no sync goes to the disk, or waits for one that does.
	{Name: "unsynced-commit", Values: "written buffered"},
	// Whether the library can read a write from its Storage before that write is durable.
	{Name: "readable", Values: "after-sync before-sync"},
	// Whether the application takes a Ready after each event, or first gathers further events.
	{Name: "batches", Values: "off on"},
	// Whether a leader sends entries while it saves them (§10.2.1). With `storage async`, it always
	// does.
	{Name: "leader-sends", Values: "beside-save after-save"},
	// Whether Advance waits for a slow state machine. `storage async` has no Advance.
	{Name: "advance", Values: "before-applying after-applying"},
	// Whether entries of earlier Readys are applied while the current one is saved.
	{Name: "applies", Values: "after-save beside-save"},
	// Whether a follower forwards proposals to the leader (DisableProposalForwarding if off).
	{Name: "forwarding", Values: "on off"},
	// Whether an unanswered ReadIndex is repeated with the same context.
	{Name: "read-retries", Values: "off on"},
	// Whether the application also makes calls that must have no effect.
	{Name: "needless-calls", Values: "off on"},

	// With boundary, MaxSizePerMsg is 0 for `raft batch 1`, and unlimited for a large batch. As it
	// depends on the batch, few random scenarios meet the library's panic for the size 0.
	{Name: "message-bytes", Values: "by-batch boundary"},
	// Config.MaxInflightBytes, in multiples of the largest message. 0 is no limit.
	{Name: "inflight-size", Values: "0 1 4"},
	// MaxUncommittedEntriesSize. 0 is no limit.
	{Name: "uncommitted-bytes", Values: "0 64 512 1"},
	// MaxCommittedSizePerReady. 0 leaves it unset, so the library takes MaxSizePerMsg.
	{Name: "applying-bytes", Values: "1048576 0 100 1 unlimited"},

	// Whether the transport notices losses, and reports unreachable servers and failed snapshots.
	{Name: "loss-reports", Values: "on off"},
	// Whether those reports, and that of a delivered snapshot, come an election timeout later.
	{Name: "send-reports", Values: "prompt late"},
	// Whether a follower calls ForgetLeader if its leader is silent, and Campaign if it is removed.
	{Name: "failure-detector", Values: "off on"},

	// ConfChange where possible, or ConfChangeV2 with one of its three transitions.
	{Name: "changes", Values: "v1 auto joint-implicit joint-explicit"},
	// Whether a leader ends an explicit joint configuration at once, or an election timeout later.
	{Name: "leaves-joint", Values: "prompt late"},
	// Whether a leader steps down once it is removed (Config.StepDownOnRemoval).
	{Name: "step-down", Values: "off on"},
	// Whether a snapshot follows each change of members at once, or only when one is needed. With
	// after-sending, the follower that needs it first gets the outdated one.
	{Name: "snapshot-after-change", Values: "on-demand at-once after-sending"},
	// Where the entries stay that the setting `raft keep` retains behind a snapshot. If they
	// survive a restart, the log begins before the applied index.
	{Name: "keep-in", Values: "memory disk"},
	// Whether a restart sets Config.Applied, or the application skips the entries that it has
	// applied already, as the etcd server does.
	{Name: "config-applied", Values: "set unset"},
	// Whether a follower gets the snapshot that the library chose, or the leader's applied state.
	{Name: "sent-snapshot", Values: "stored latest"},
}

// settings holds the options that change the adapter's behavior. Those for the library go into
// raft.Config.
type settings struct {
	id, incarnation                          uint64
	tickInterval, heartbeat, electionTimeout time.Duration
	formOfChanges                            string

	isRecorded        bool
	mixesVersions     bool
	usesGoroutine     bool
	isAsync           bool
	sendsBesideSave   bool
	appliesBesideSave bool
	advancesEarly     bool
	leavesLate        bool
	batchesProposals  bool
	gathersEvents     bool
	reportsLosses     bool
	reportsLate       bool
	detectsFailures   bool
	stepsDown         bool
	snapshotsAtOnce   bool
	retriesReads      bool
	callsNeedlessly   bool
}

func settingsOf(from *ww.Start) settings {
	return settings{
		id:                from.ID,
		incarnation:       from.Incarnation,
		tickInterval:      from.HeartbeatInterval / ticksPerHeartbeat,
		heartbeat:         from.HeartbeatInterval,
		electionTimeout:   from.ElectionTimeoutMin,
		formOfChanges:     from.Options["changes"],
		isRecorded:        from.IsRecorded,
		mixesVersions:     from.MixesVersions,
		usesGoroutine:     from.Options["interface"] == "node",
		isAsync:           from.Options["storage"] == "async",
		sendsBesideSave:   from.Options["leader-sends"] == "beside-save",
		advancesEarly:     from.Options["advance"] == "before-applying",
		appliesBesideSave: from.Options["applies"] == "beside-save",
		leavesLate:        from.Options["leaves-joint"] == "late",
		batchesProposals:  from.Options["interface"] == "batching-raw-node",
		gathersEvents:     from.Options["batches"] == "on",
		reportsLate:       from.Options["send-reports"] == "late",
		reportsLosses:     from.Options["loss-reports"] == "on",
		detectsFailures:   from.Options["failure-detector"] == "on",
		stepsDown:         from.Options["step-down"] == "on",
		snapshotsAtOnce:   from.Options["snapshot-after-change"] == "at-once",
		retriesReads:      from.Options["read-retries"] == "on",
		callsNeedlessly:   from.Options["needless-calls"] == "on",
	}
}

// configOf returns the library's configuration for the scenario's settings and options.
func configOf(from *ww.Start, limits limits) *raft.Config {
	tick := from.HeartbeatInterval / ticksPerHeartbeat
	config := &raft.Config{
		ID: from.ID,

		// Only the shortest election timeout can be set. The library takes twice that as the
		// longest.
		ElectionTick:  int((from.ElectionTimeoutMin + tick - 1) / tick),
		HeartbeatTick: ticksPerHeartbeat,
		PreVote:       from.PreVote,
		CheckQuorum:   from.CheckQuorum,

		MaxSizePerMsg:             limits.message,
		MaxInflightMsgs:           limits.inflightMessages,
		MaxUncommittedEntriesSize: limits.uncommitted,
		MaxCommittedSizePerReady:  limits.applying,
		DisableProposalForwarding: from.Options["forwarding"] == "off",
	}
	if from.Options["config-applied"] == "set" {
		config.Applied = from.Snapshot.Index
	}
	configureNewerFeatures(config, from, limits.inflight)
	return config
}
