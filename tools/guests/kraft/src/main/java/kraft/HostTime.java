package kraft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ExpirationService;
import whitewater.Host;

/** Kafka's clock, and the timer that ends a fetch which has waited at the leader. */
record HostTime(Host host) implements Time, ExpirationService {
  @Override
  public long milliseconds() {
    return host.nanoTime() / 1_000_000;
  }

  @Override
  public long nanoseconds() {
    return host.nanoTime();
  }

  @Override
  public void sleep(long millis) {
    throw new UnsupportedOperationException("a simulated server can't sleep");
  }

  @Override
  public void waitObject(Object monitor, Supplier<Boolean> condition, long deadline) {
    throw new UnsupportedOperationException("a simulated server can't wait");
  }

  @Override
  public <T> CompletableFuture<T> failAfter(long millis) {
    var result = new CompletableFuture<T>();
    Runnable expire = () -> result.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception());
    Future<?> timer = host.after(Duration.ofMillis(millis), expire);
    result.handle((value, failure) -> timer.cancel(false));
    return result;
  }
}
