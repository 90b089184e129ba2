package probe;

import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Member;
import whitewater.Message;
import whitewater.Serial;
import whitewater.Snapshot;

/** What ends a server or a run. */
final class Mistakes {
  private Mistakes() {}

  static void failsInFuture(Host host) {
    host.newExecutor()
        .submit(() -> {
          throw new IllegalStateException("entry 7 is missing");
        });
  }

  static void failsAsync(Host host) {
    CompletableFuture.runAsync(
        () -> {
          throw new IllegalStateException("two leaders");
        },
        host.newExecutor());
  }

  static void savesMemberZero(Host host) {
    host.disk().save().vote(1, 0).append(1, List.of(Entry.noop(1))).sync();
    host.disk()
        .save()
        .snapshot(new Snapshot(1, 1, host.state(1), new byte[0]))
        .snapshotMembers(List.of(new Member(1, true), new Member(0, false, true)))
        .sync();
  }

  static void logsFailure(Host host) {
    LoggerFactory.getLogger("raft").error("{} failed", "it", new IllegalStateException("no term"));
  }

  static void printsFailure(Host host) {
    new IllegalStateException("no vote").printStackTrace();
  }

  static void swallowsFault(Host host) {
    CompletableFuture.completedFuture(new int[0]).thenApply(numbers -> numbers[3]);
  }

  static void needsTerm(Host host) {
    assert host.disk().term() > 0 : "term is missing";
  }

  static void recurses(Host host) {
    recurses(host);
  }

  static void usesClosedExecutor(Host host) {
    var executor = host.newExecutor();
    executor.shutdown();
    executor.execute(() -> {});
  }

  static void recursesThroughKit(Host host) {
    host.disk().entries();
    recursesThroughKit(host);
  }

  static void decodesOtherType(Host host) {
    Serial.decode(Serial.encode("text"), Long.class);
  }

  static void sendsNothing(Host host) {
    host.send(2, null);
  }

  static void startsThread(Host host) {
    Executors.newSingleThreadExecutor().execute(() -> {});
  }

  static void sleeps(Host host) throws InterruptedException {
    TimeUnit.SECONDS.sleep(1);
  }

  static void blocks(Host host) throws Exception {
    host.newExecutor().submit(() -> {}).get();
  }

  static void sleepsForDuration(Host host) throws InterruptedException {
    Thread.sleep(Duration.ofMillis(1));
  }

  static void waitsThroughJdk(Host host) throws InterruptedException {
    synchronized (host) {
      TimeUnit.MILLISECONDS.timedWait(host, 1);
    }
  }

  static void waitsBriefly(Host host) throws Exception {
    new CompletableFuture<Void>().get(100, TimeUnit.NANOSECONDS);
  }

  static void selects(Host host) throws IOException {
    try (Selector selector = Selector.open()) {
      selector.select(1);
    }
  }

  static void closesBusyExecutor(Host host) {
    try (var executor = host.newExecutor()) {
      executor.execute(() -> {});
    }
  }

  static void startsVirtualThread(Host host) {
    Thread.startVirtualThread(() -> {});
  }

  static void votesForMinusOne(Host host) {
    host.disk().save().vote(1, -1).sync();
  }

  static void lacksMethod(Host host) {
    host.send(2, new Message(Message.Kind.PLAIN, 0, new byte[0]));
  }
}
