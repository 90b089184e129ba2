package microraft;

import io.microraft.RaftConfig;
import java.time.Duration;
import whitewater.Raft;
import whitewater.Start;

/** The switches of the library, and the choices that it leaves to its user. */
final class Options {
  private static final long TIMEOUT_SECONDS = RaftConfig.DEFAULT_LEADER_HEARTBEAT_TIMEOUT_SECS;

  private Options() {}

  static void declare(Raft raft) {
    // The library counts whole seconds, so time is scaled to fit its default timeout.
    raft.fixedElectionTimeout(Duration.ofSeconds(TIMEOUT_SECONDS));
    // Whether the store drops a log that conflicts with a snapshot as it completes that snapshot.
    // RaftSqliteStore does so, but the interface RaftStore doesn't ask for it.
    raft.option("conflicting-log", "dropped", "kept");
    // The role in which a new voter begins.
    raft.option("joins-as", "learner", "voter");
    // Whether the store commits all changes at once, or in several writes, as RaftStore allows.
    raft.option("writes", "transaction", "split");
    // Whether a call from outside runs at once, or waits in the executor's queue.
    raft.option("executor", "at-once", "queued");
    // Whether the transport calls each server reachable, or guesses.
    raft.option("reachability", "always", "guessed");
    // For how many election timeouts further snapshots fail after one has, as on a full disk.
    raft.option("snapshot-outage", "0", "3");
    // This option and the following ones are fields of RaftConfig.
    raft.option("chunks-from-followers", "on", "off");
    raft.option("max-pending", "5000", "100", "10", "1");
  }

  static RaftConfig config(Start start) {
    // The log is an array with room for this many entries, so snapshots can't be turned off.
    int rarest = RaftConfig.DEFAULT_COMMIT_COUNT_TO_TAKE_SNAPSHOT;
    long every = start.snapshotEvery() == 0 ? rarest : Math.min(start.snapshotEvery(), rarest);
    long heartbeat = Math.min(start.heartbeatInterval().toSeconds(), TIMEOUT_SECONDS);
    return RaftConfig.newBuilder()
        .setLeaderHeartbeatTimeoutSecs(TIMEOUT_SECONDS)
        .setLeaderHeartbeatPeriodSecs(Math.max(1, heartbeat))
        .setLeaderElectionTimeoutMillis(start.electionTimeoutMin().toMillis())
        .setAppendEntriesRequestBatchSize((int) Math.min(start.batch(), Integer.MAX_VALUE))
        .setCommitCountToTakeSnapshot((int) every)
        .setMaxPendingLogEntryCount(Integer.parseInt(start.option("max-pending")))
        .setTransferSnapshotsFromFollowersEnabled(
            start.option("chunks-from-followers").equals("on"))
        .build();
  }
}
