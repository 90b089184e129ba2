package microraft;

import io.microraft.QueryPolicy;
import io.microraft.impl.RaftNodeImpl;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import whitewater.Host;
import whitewater.Raft;

/**
 * Extra calls of MicroRaft's API, which Whitewater's simulated clients don't make. The queries may
 * be stale, so we check only that they see the index that they ask for.
 */
record Operations(Host host, RaftNodeImpl node) {
  private static final int MOST_ENTRIES_AHEAD = 3;

  static void declare(Raft raft) {
    raft.operations("lease-query", "local-query", "wait-for", "report");
  }

  void begin(String name, long random) {
    var choices = new Random(random);
    long index = node.state().commitIndex() + choices.nextInt(MOST_ENTRIES_AHEAD + 1);
    long least = choices.nextInt(5) == 0 ? 0 : index;
    Duration timeout = choices.nextBoolean() ? Duration.ZERO : host.start().electionTimeoutMin();
    switch (name) {
      case "lease-query" -> query(QueryPolicy.LEADER_LEASE, least, timeout);
      case "local-query" -> query(QueryPolicy.EVENTUAL_CONSISTENCY, least, timeout);
      case "wait-for" -> node.waitFor(least, timeout).thenRun(() -> requireApplied(least));
      case "report" ->
          node.getReport().thenAccept(report -> host.log(report.getResult().toString()));
      default -> throw new IllegalArgumentException(name);
    }
  }

  private void query(QueryPolicy policy, long index, Duration timeout) {
    node.query(Machine.Marker.QUERY, policy, Optional.of(index), Optional.of(timeout))
        .thenRun(() -> requireApplied(index));
  }

  private void requireApplied(long index) {
    if (node.state().lastApplied() < index) {
      host.fail("a query ran before its minimum index was applied");
    }
  }
}
