package kraft;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import whitewater.Host;

/** Stands for the client's thread and its queue. Where that thread would sleep, it sets a timer. */
final class Driver implements Messaging.Inbox {
  // After a change of state, the client polls with the timeout 0. A few such changes may follow
  // each other, but more polls than this mean that the client spins.
  private static final int MOST_EMPTY_POLLS = 4;

  private final Host host;
  private final Channel channel;
  private final Queue<Messaging.Queued> messages = new ArrayDeque<>();
  private Runnable betweenSteps;
  private Future<?> alarm = CompletableFuture.completedFuture(null);
  private boolean isAwake = true;
  private long timeoutMs;

  Driver(Host host, Channel channel) {
    this.host = host;
    this.channel = channel;
  }

  /** Polls until the client would sleep. A poll has two steps: its timers, and one message. */
  void pollUntilAsleep(KafkaRaftClient<?> client, Runnable betweenSteps) {
    if (!isAwake) {
      return;
    }
    this.betweenSteps = betweenSteps;
    int emptyPolls = 0;
    while (isAwake || (timeoutMs <= 0 && ++emptyPolls < MOST_EMPTY_POLLS)) {
      isAwake = false;
      betweenSteps.run();
      client.poll();
    }
    alarm.cancel(false);
    // Sets the time of the next poll. If an observer hears nothing for a fetch timeout, its timer
    // stays expired, so Kafka's real thread would spin. It can only act once its request or its
    // backoff has ended.
    if (timeoutMs > 0 || !channel.awaitsLatestResponse()) {
      long millis = timeoutMs > 0 ? timeoutMs : QuorumConfig.DEFAULT_QUORUM_RETRY_BACKOFF_MS;
      alarm = host.after(Duration.ofMillis(millis), this::wakeup);
    }
  }

  @Override
  public Optional<Messaging.Queued> take(long timeoutMs) {
    this.timeoutMs = timeoutMs;
    if (!messages.isEmpty()) {
      betweenSteps.run();
      wakeup();
    }
    return Optional.ofNullable(messages.poll());
  }

  @Override
  public void put(Messaging.Queued entry) {
    messages.add(entry);
    wakeup();
  }

  @Override
  public boolean isEmpty() {
    return messages.isEmpty();
  }

  @Override
  public void wakeup() {
    isAwake = true;
  }
}
