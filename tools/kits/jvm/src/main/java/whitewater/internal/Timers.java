package whitewater.internal;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** All tasks of one start of a server, ordered by their time, and then by their arrival. */
public final class Timers {
  private final SimulatedClock clock;
  private final NavigableSet<Timer> queue = new TreeSet<>();
  private long arrivals;

  /** A task, and its place in the queue. */
  public record Timer(long due, long arrival, Runnable task) implements Comparable<Timer> {
    @Override
    public int compareTo(Timer other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(arrival, other.arrival);
    }
  }

  /** Creates an empty queue. */
  public Timers(SimulatedClock clock) {
    this.clock = clock;
  }

  /** Adds a task. A negative delay counts as 0, and a huge one doesn't overflow. */
  public Timer add(long delayNanos, Runnable task) {
    return addAfter(clock.nanos(), delayNanos, task);
  }

  Timer addAfter(long time, long delayNanos, Runnable task) {
    long due = time + Math.min(Math.max(0, delayNanos), Long.MAX_VALUE - time);
    var timer = new Timer(due, arrivals++, task);
    queue.add(timer);
    return timer;
  }

  /** Removes a task, unless it has run. */
  public void remove(Timer timer) {
    queue.remove(timer);
  }

  /** Returns true if a task should run now. */
  public boolean isDue() {
    return !queue.isEmpty() && nanosUntil(queue.first()) <= 0;
  }

  /** Runs the first task. */
  public void runNext() {
    queue.pollFirst().task().run();
  }

  /**
   * Returns Whitewater's time in microseconds at which the first task is due, or 0 if there is
   * none.
   */
  public long nextReading() {
    return queue.isEmpty() ? 0 : clock.readingAt(queue.first().due());
  }

  long nanosUntil(Timer timer) {
    return timer.due() - clock.nanos();
  }

  List<Runnable> tasks() {
    return queue.stream().map(Timer::task).toList();
  }
}
