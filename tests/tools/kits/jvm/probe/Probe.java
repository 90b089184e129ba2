package probe;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import whitewater.Host;
import whitewater.Message;
import whitewater.Raft;
import whitewater.Role;
import whitewater.Server;
import whitewater.Status;

/** A server that is no Raft. It does what its option says, and logs what it sees. */
public final class Probe implements Server {
  private final Host host;

  /** Has a case for each method of Habits and Mistakes. An argument scales the time. */
  public static void main(String[] arguments) throws InterruptedException {
    switch (System.getProperty("before", "")) {
      case "virtual" -> Thread.startVirtualThread(() -> {}).join();
      case "pool" -> CompletableFuture.runAsync(() -> {}).join();
      case "closed" -> sleepInClosedPool();
      case "logs" -> {
        Logger.getLogger("probe").info("starting");
        LoggerFactory.getLogger("probe").info("starting");
      }
      default -> {}
    }
    Raft raft = Raft.named("probe", "1").handles(thrown -> "intended".equals(thrown.getMessage()));
    raft.option("case", "none", cases().map(Method::getName).sorted().toArray(String[]::new));
    if (arguments.length > 0) {
      raft.fixedElectionTimeout(Duration.parse(arguments[0])).readsSystemClock();
    }
    raft.serve(Probe::new);
  }

  /** Outside of servers, a sleep is real, and an interrupt ends it. */
  private static void sleepInClosedPool() {
    var started = new CompletableFuture<Void>();
    try (var pool = Executors.newSingleThreadExecutor()) {
      pool.execute(() -> {
        try {
          started.complete(null);
          Thread.sleep(Long.MAX_VALUE);
        } catch (InterruptedException expected) {
          System.setProperty("interrupted", "yes");
        }
      });
      started.join();
      pool.shutdownNow();
    }
    Objects.requireNonNull(System.getProperty("interrupted"));
  }

  private Probe(Host host) throws ReflectiveOperationException {
    this.host = host;
    host.after(Duration.ofMillis(1), () -> {}); // a run in which nothing happens is vacuous
    for (Method method : cases().toList()) {
      if (host.start().id() == 1 && method.getName().equals(host.start().option("case"))) {
        method.invoke(null, host);
      }
    }
  }

  private static Stream<Method> cases() {
    return Stream.of(Habits.class, Mistakes.class)
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> !method.isSynthetic());
  }

  /** Echoes a call twice, after as many milliseconds as its byte says. */
  @Override
  public void receiveCall(int from, byte[] data, Consumer<Message> reply) {
    Message echo = new Message(Message.Kind.PLAIN, 0, data);
    host.after(Duration.ofMillis(data[0]), () -> List.of(echo, echo).forEach(reply));
  }

  @Override
  public Status status() {
    return new Status(Role.FOLLOWER, host.disk().term());
  }
}
