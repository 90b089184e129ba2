package microraft;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Future;
import whitewater.Host;

/**
 * Runs the task with which a leader counts down to its next retry, with fewer ticks.
 *
 * <p>That task schedules itself every 250 ms, which would be almost half of all events. So a round
 * waits for the node's next task, or until four rounds are due. A retry is then up to 750 ms late.
 */
final class BackoffRounds {
  private static final int ROUNDS_PER_TICK = 4;

  private record Round(long dueNanos, Runnable task, Future<?> tick) {}

  private final Host host;
  private final Queue<Round> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Round::dueNanos));
  private long lateNanos;

  BackoffRounds(Host host) {
    this.host = host;
  }

  /**
   * Schedules one run of the retry task. If the previous run calls this, the delay counts from when
   * that run was due.
   */
  void schedule(Runnable task, Duration delay) {
    Future<?> tick =
        host.after(delay.multipliedBy(ROUNDS_PER_TICK).minusNanos(lateNanos), this::catchUp);
    waiting.add(new Round(host.nanoTime() - lateNanos + delay.toNanos(), task, tick));
  }

  /** Runs the retry tasks that are due, but at most ROUNDS_PER_TICK. */
  void catchUp() {
    for (int left = ROUNDS_PER_TICK - 1; left >= 0 && isDue(); left--) {
      Round round = waiting.remove();
      round.tick().cancel(false);
      // After a pause of the process, the last task in this loop drops the rest of the backlog.
      lateNanos = left == 0 ? 0 : host.nanoTime() - round.dueNanos();
      round.task().run();
    }
    lateNanos = 0;
  }

  private boolean isDue() {
    return !waiting.isEmpty() && waiting.peek().dueNanos() <= host.nanoTime();
  }
}
