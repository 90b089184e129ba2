package kraft;

import java.util.Map;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.ReplicatedLog;
import org.apache.kafka.server.common.KRaftVersion;
import whitewater.Raft;
import whitewater.Start;

/** The parts that fit only Kafka 4.1 and 4.2, where a user can't set the size of a fetch. */
final class Version {
  // whitewater-jvm reads these lines, and changes the names in a copy of the other files.
  // rename: common.record.internal common.record

  interface Log extends ReplicatedLog {
    LogFetchInfo read(long offset, Isolation isolation, int maxBytes);

    @Override
    default LogFetchInfo read(long offset, Isolation isolation) {
      return read(offset, isolation, KafkaRaftClient.MAX_FETCH_SIZE_BYTES);
    }
  }

  private Version() {}

  static Raft withOptions(Raft raft) {
    return raft;
  }

  static Map<String, String> settings(Start start) {
    return Map.of();
  }

  static void upgrade(RaftClient<?> client) {
    client.upgradeKRaftVersion(
        client.leaderAndEpoch().epoch(), KRaftVersion.KRAFT_VERSION_1, false);
  }
}
