package kraft;

import java.util.Map;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.KRaftVersion;
import whitewater.Raft;
import whitewater.Start;

/** The parts that fit Kafka 4.3 and 4.4. For an older one, a file in variants/ replaces this. */
final class Version {
  interface Log extends RaftLog {}

  private Version() {}

  static Raft withOptions(Raft raft) {
    return raft
        // This is controller.quorum.fetch.max.bytes.
        .option("fetch-bytes", "1048576", "1", "400")
        // This is controller.quorum.fetch.snapshot.max.bytes. It doesn't follow a scenario's
        // `chunk`, which may be one byte. Unlike TCP, our channel never resends, and a follower
        // starts over after each timeout, so a snapshot in that many chunks might never arrive.
        .option("snapshot-bytes", "1048576", "256");
  }

  static Map<String, String> settings(Start start) {
    return Map.of(
        QuorumConfig.QUORUM_FETCH_MAX_BYTES_CONFIG, start.option("fetch-bytes"),
        QuorumConfig.QUORUM_FETCH_SNAPSHOT_MAX_BYTES_CONFIG, start.option("snapshot-bytes"));
  }

  static void upgrade(RaftClient<?> client) {
    client.upgradeKRaftVersion(
        client.leaderAndEpoch().epoch(), KRaftVersion.KRAFT_VERSION_1, false);
  }
}
