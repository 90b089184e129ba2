package kraft;

import java.util.Map;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.ReplicatedLog;
import whitewater.Raft;
import whitewater.Start;

/** The parts that fit only Kafka 4.0, where a user can't set the size of a fetch. */
final class Version {
  // whitewater-jvm reads these lines, and changes the names in a copy of the other files.
  // rename: common.record.internal common.record
  // rename: server.common.OffsetAndEpoch raft.OffsetAndEpoch
  // rename: toByteBufferAccessor toByteBuffer

  interface Log extends ReplicatedLog {
    LogFetchInfo read(long offset, Isolation isolation, int maxBytes);

    @Override
    default LogFetchInfo read(long offset, Isolation isolation) {
      return read(offset, isolation, KafkaRaftClient.MAX_FETCH_SIZE_BYTES);
    }
  }

  private Version() {}

  /** Leaves out static voters. They can't be upgraded, so `add n4` would never be complete. */
  static Raft withOptions(Raft raft) {
    return raft.option("voters", "dynamic");
  }

  static Map<String, String> settings(Start start) {
    return Map.of();
  }

  static void upgrade(RaftClient<?> client) {
    throw new InvalidUpdateVersionException("Kafka 4.0 can't upgrade kraft.version");
  }
}
