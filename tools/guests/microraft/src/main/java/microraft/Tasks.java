package microraft;

import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.LeaderBackoffResetTask;
import io.microraft.impl.task.LeaderElectionTimeoutTask;
import io.microraft.impl.task.PreVoteTimeoutTask;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import whitewater.Host;

/**
 * The node's executor. It runs calls from outside at once, as its interface allows, or queues them.
 *
 * <p>A queue lets calls get between a task and those that it submits. n1 gets a proposal and then a
 * request for its vote while its thread is busy. It appends the entry and submits a flush, but
 * handles the request first.
 */
final class Tasks implements RaftNodeExecutor {
  private static final int WAITS_PER_HEARTBEAT = 20;

  private final Host host;
  private final BackoffRounds rounds;
  private final boolean isQueued;
  private long busyUntilNanos;

  Tasks(Host host) {
    this.host = host;
    rounds = new BackoffRounds(host);
    isQueued = host.start().option("executor").equals("queued");
  }

  @Override
  public void execute(Runnable task) {
    if (!isQueued) {
      run(task);
      return;
    }
    long now = host.nanoTime();
    if (busyUntilNanos < now) {
      long longest = host.start().heartbeatInterval().toNanos() / WAITS_PER_HEARTBEAT;
      busyUntilNanos = now + host.random().nextLong(longest);
    }
    host.after(Duration.ofNanos(busyUntilNanos - now), () -> run(task));
  }

  private void run(Runnable task) {
    rounds.catchUp();
    task.run();
  }

  @Override
  public void submit(Runnable task) {
    host.after(Duration.ZERO, task);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    Duration time = Duration.ofNanos(unit.toNanos(delay));
    if (task instanceof LeaderBackoffResetTask) {
      rounds.schedule(task, time);
    } else if (task instanceof LeaderElectionTimeoutTask) {
      // The candidate has just flushed twice, but its clock stands still until the next event. So
      // the timeout begins in that event, or the time of the flushes would count against it.
      host.after(Duration.ofNanos(1), () -> host.after(time.plusNanos(noiseNanos()), task));
    } else if (task instanceof PreVoteTimeoutTask) {
      host.after(time.plusNanos(noiseNanos()), task);
    } else {
      host.after(time, () -> run(task));
    }
  }

  /**
   * Spreads election timeouts over the scenario's range. The library adds up to 100 ms, which is
   * many round trips on a real network. In scaled time it is less than one, so votes would stay
   * split.
   */
  private long noiseNanos() {
    Duration range = host.start().electionTimeoutMax().minus(host.start().electionTimeoutMin());
    return (long) (host.random().nextDouble() * range.toNanos());
  }
}
