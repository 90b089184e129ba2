package whitewater.internal;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Behaves like the JDK's scheduled executor with one thread, but runs on simulated timers. */
public final class SimulatedExecutor extends AbstractExecutorService
    implements ScheduledExecutorService {
  private final Timers timers;
  private final Consumer<Throwable> onException;
  private boolean isShutdown;

  private enum Repetition {
    NONE,
    FIXED_RATE,
    FIXED_DELAY
  }

  /** Creates an executor. It passes on each exception of a task, which a future would hide. */
  public SimulatedExecutor(Timers timers, Consumer<Throwable> onException) {
    this.timers = timers;
    this.onException = onException;
  }

  @Override
  public void execute(Runnable task) {
    submit(task);
  }

  @Override
  public Future<?> submit(Runnable task) {
    return submit(task, null);
  }

  @Override
  public <T> Future<T> submit(Runnable task, T result) {
    return submit(callable(task, result));
  }

  @Override
  public <T> Future<T> submit(Callable<T> task) {
    return schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(callable(task, null), delay, unit);
  }

  @Override
  public <T> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
    return new Task<>(task, unit.toNanos(delay), Repetition.NONE, 0);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long delay, long period, TimeUnit unit) {
    return new Task<>(
        callable(task, null), unit.toNanos(delay), Repetition.FIXED_RATE, unit.toNanos(period));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long delay, long pause, TimeUnit unit) {
    return new Task<>(
        callable(task, null), unit.toNanos(delay), Repetition.FIXED_DELAY, unit.toNanos(pause));
  }

  @Override
  public void shutdown() {
    isShutdown = true;
    for (Task<?> task : waiting()) {
      if (task.repetition != Repetition.NONE) {
        task.cancel(false);
      }
    }
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    List<Task<?>> waiting = waiting();
    waiting.forEach(task -> timers.remove(task.timer));
    return new ArrayList<>(waiting);
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && waiting().isEmpty();
  }

  /** Ends the run if the caller would have to wait, because no task can run meanwhile. */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    if (timeout > 0 && !isTerminated()) {
      Hooks.blockingThread();
    }
    return isTerminated();
  }

  /**
   * Wraps a Runnable. In Kotlin or Scala, it can throw a checked exception, which this makes
   * unchecked so that it is a finding.
   */
  private static <T> Callable<T> callable(Runnable task, T result) {
    return () -> {
      try {
        task.run();
        return result;
      } catch (Exception thrown) {
        throw thrown instanceof RuntimeException
            ? thrown
            : new UndeclaredThrowableException(thrown);
      }
    };
  }

  private List<Task<?>> waiting() {
    List<Task<?>> waiting = new ArrayList<>();
    for (Runnable scheduled : timers.tasks()) {
      if (scheduled instanceof Task<?> task && task.executor() == this) {
        waiting.add(task);
      }
    }
    return waiting;
  }

  private final class Task<T> extends FutureTask<T> implements ScheduledFuture<T> {
    private final Repetition repetition;
    private final long periodNanos;
    private Timers.Timer timer;

    Task(Callable<T> work, long delayNanos, Repetition repetition, long periodNanos) {
      super(work);
      if (isShutdown) {
        throw new RejectedExecutionException("the executor was shut down");
      }
      if (repetition != Repetition.NONE && periodNanos <= 0) {
        throw new IllegalArgumentException("a period must be positive");
      }
      this.repetition = repetition;
      this.periodNanos = periodNanos;
      timer = timers.add(delayNanos, this);
    }

    SimulatedExecutor executor() {
      return SimulatedExecutor.this;
    }

    @Override
    public void run() {
      if (repetition == Repetition.NONE) {
        super.run();
      } else if (!runAndReset() || isShutdown) {
        cancel(false);
      } else if (repetition == Repetition.FIXED_RATE) {
        timer = timers.addAfter(timer.due(), periodNanos, this);
      } else {
        timer = timers.add(periodNanos, this);
      }
    }

    @Override
    protected void setException(Throwable thrown) {
      onException.accept(thrown);
      super.setException(thrown);
    }

    /** Cancels the task, but never interrupts it, because all servers share the thread. */
    @Override
    public boolean cancel(boolean mayInterrupt) {
      timers.remove(timer);
      return super.cancel(false);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(timers.nanosUntil(timer), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(timers.nanosUntil(timer), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
