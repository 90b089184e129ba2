package microraft;

import io.microraft.QueryPolicy;
import io.microraft.impl.RaftNodeImpl;
import java.util.Optional;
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
    long index = node.state().commitIndex() + Math.floorMod(random, MOST_ENTRIES_AHEAD + 1);
    switch (name) {
      case "lease-query" -> query(QueryPolicy.LEADER_LEASE, index);
      case "local-query" -> query(QueryPolicy.EVENTUAL_CONSISTENCY, index);
      case "wait-for" ->
          node.waitFor(index, host.start().electionTimeoutMin())
              .thenRun(() -> requireApplied(index));
      case "report" ->
          node.getReport().thenAccept(report -> host.log(report.getResult().toString()));
      default -> throw new IllegalArgumentException(name);
    }
  }

  private void query(QueryPolicy policy, long index) {
    node.query(Machine.Marker.QUERY, policy, Optional.of(index), Optional.empty())
        .thenRun(() -> requireApplied(index));
  }

  private void requireApplied(long index) {
    if (node.state().lastApplied() < index) {
      host.fail("a query ran before its minimum index was applied");
    }
  }
}
