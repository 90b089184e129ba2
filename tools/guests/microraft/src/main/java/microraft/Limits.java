package microraft;

import io.microraft.RaftConfig;
import io.microraft.RaftRole;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.BaseLogEntry;
import java.util.concurrent.CompletableFuture;
import whitewater.Host;

/** Fails the run if the node exceeds a limit of its RaftConfig, over any number of calls. */
final class Limits {
  private final Host host;
  private final RaftNodeImpl node;
  private final RaftConfig config;
  private int openReads;

  Limits(Host host, RaftNodeImpl node) {
    this.host = host;
    this.node = node;
    config = node.getConfig();
  }

  /**
   * Checks the number of pending entries, and the distance to the latest snapshot. A new leader may
   * inherit more pending entries than the limit, so they count only once it has added a command.
   */
  void checkLog() {
    RaftState state = node.state();
    BaseLogEntry last = state.log().lastLogOrSnapshotEntry();
    if (state.role() == RaftRole.LEADER
        && last.getTerm() == state.term()
        && last.getOperation() instanceof byte[]
        && last.getIndex() - state.commitIndex() > config.getMaxPendingLogEntryCount()) {
      host.fail("broken limit: more entries are pending than maxPendingLogEntryCount");
    }
    if (state.lastApplied() - state.log().snapshotIndex() > config.getCommitCountToTakeSnapshot()) {
      host.fail("broken limit: no snapshot after commitCountToTakeSnapshot entries");
    }
  }

  /** Counts a linearizable query from when the node accepts it until it ends. */
  void count(CompletableFuture<?> query) {
    // This runs right after the query's own task, which has completed it if the node refused.
    node.getExecutor()
        .execute(() -> {
          openReads++;
          query.whenComplete((result, failure) -> openReads--);
          if (openReads > config.getMaxPendingLogEntryCount()) {
            host.fail("broken limit: more reads are pending than maxPendingLogEntryCount");
          }
        });
  }
}
