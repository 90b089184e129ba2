package kraft;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotReader;
import whitewater.Host;

/** The application. Like Kafka's controller, it takes the client's callbacks from a queue. */
final class Controller implements RaftClient.Listener<byte[]> {
  private final Host host;
  private final RaftClient<byte[]> client;
  private final boolean appliesAtOnce;
  private final Queue<Runnable> callbacks = new ArrayDeque<>();
  private OffsetAndEpoch applied;
  private int resignedEpoch;

  Controller(Host host, RaftClient<byte[]> client) {
    this.host = host;
    this.client = client;
    appliesAtOnce = host.start().option("applying").equals("at-once");
    applied = client.latestSnapshotId().orElse(new OffsetAndEpoch(0, 0));
  }

  long appliedIndex() {
    return applied.offset();
  }

  /**
   * Appends a command or a read. These don't depend on the state, so unlike Kafka's controller, a
   * new leader need not wait until it has applied its log.
   */
  void propose(long id, byte[] command) {
    LeaderAndEpoch leader = client.leaderAndEpoch();
    try {
      client.prepareAppend(leader.epoch(), List.of(command));
    } catch (NotLeaderException refusal) {
      host.log(refusal.getMessage());
      host.refuse(id, leader.isLeader(host.start().id()) ? 0 : leader.leaderId().orElse(0));
      return;
    }
    client.schedulePreparedAppend();
  }

  /** Resigns. A former leader repeats its last resignation, which the client must ignore. */
  void resign() {
    LeaderAndEpoch leader = client.leaderAndEpoch();
    if (leader.isLeader(host.start().id())) {
      resignedEpoch = leader.epoch();
    }
    if (resignedEpoch != 0) {
      client.resign(resignedEpoch);
    }
  }

  void takeSnapshot() {
    client
        .createSnapshot(applied, 0)
        .ifPresent(writer -> {
          try (writer) {
            writer.append(List.of(host.state(applied.offset())));
            writer.freeze();
          }
        });
  }

  @Override
  public void handleCommit(BatchReader<byte[]> reader) {
    enqueue(() -> apply(reader));
  }

  @Override
  public void handleLoadSnapshot(SnapshotReader<byte[]> reader) {
    enqueue(() -> restore(reader));
  }

  // This has no @Override, because Kafka 4.2 passes that snapshot to handleLoadSnapshot instead.
  public void handleLoadBootstrap(SnapshotReader<byte[]> reader) {
    reader.close();
  }

  private void enqueue(Runnable callback) {
    if (appliesAtOnce && callbacks.isEmpty() && host.applyDelay().isZero()) {
      callback.run();
    } else {
      callbacks.add(callback);
      host.after(host.applyDelay(), () -> callbacks.remove().run());
    }
  }

  private void apply(BatchReader<byte[]> reader) {
    try (reader) {
      while (reader.hasNext()) {
        Batch<byte[]> batch = reader.next();
        long index = batch.baseOffset();
        for (byte[] command : batch) {
          host.apply(++index, command);
        }
        applied = new OffsetAndEpoch(batch.lastOffset() + 1, batch.epoch());
      }
    }
  }

  private void restore(SnapshotReader<byte[]> reader) {
    try (reader) {
      if (reader.snapshotId().equals(applied)) {
        return; // Whitewater has already restored this snapshot when the server started
      }
      applied = reader.snapshotId();
      while (reader.hasNext()) {
        reader.next().forEach(state -> host.restore(applied.offset(), state));
      }
    }
  }
}
