package probe;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import whitewater.Disk;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Message;

/** What a correct library may do. Each line that the test reads begins with "saw". */
final class Habits {
  private Habits() {}

  /** Is initialized only in the first run of a process. */
  private static final class Statics {
    static final Random SHARED = new Random();
    static final UUID ID = UUID.randomUUID();
  }

  /** Saves what it draws, so the fingerprint depends on it. */
  static void draws(Host host) {
    if (LoggerFactory.getLogger("guarded").isInfoEnabled()) {
      UUID.randomUUID();
    }
    List<Integer> shuffled = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9));
    Collections.shuffle(shuffled);
    List<Object> drawn =
        List.of(
            Statics.SHARED.nextLong(),
            new Random().nextLong(),
            ThreadLocalRandom.current().nextLong(),
            new SplittableRandom().nextLong(),
            new SecureRandom().nextLong(),
            Arrays.toString(new SecureRandom().generateSeed(8)),
            RandomGenerator.getDefault().nextLong(),
            RandomGenerator.of("Xoshiro256PlusPlus").nextLong(),
            ProcessHandle.current().pid(),
            ManagementFactory.getRuntimeMXBean().getName().split("@")[0],
            UUID.randomUUID(),
            Math.random(),
            shuffled,
            host.random().nextLong());
    List<Object> fixed =
        List.of(
            Statics.ID,
            Set.of(1, 2),
            Set.of(1, 2, 3, 4, 5, 6, 7),
            Map.of(1, 1, 2, 2, 3, 3),
            new Object().hashCode(),
            new Random(42).nextInt());
    Stream.concat(drawn.stream(), fixed.stream()).forEach(observed -> host.log("saw " + observed));
    host.after(
        Duration.ofNanos(Math.floorMod(("" + drawn + fixed).hashCode(), 200_000_000)),
        () -> host.disk().save().vote(1, 0).sync());
  }

  static void clocks(Host host) {
    LongSupplier reference = System::nanoTime;
    host.after(
        host.start().electionTimeoutMin(),
        () -> {
          host.log("saw " + Instant.ofEpochMilli(System.currentTimeMillis()));
          host.log("saw " + Instant.ofEpochSecond(0, reference.getAsLong()));
          host.log("saw " + Instant.now());
          host.log("saw " + Clock.systemUTC().instant());
          host.log("saw " + new Date().toInstant());
          host.log("saw " + Calendar.getInstance().toInstant());
          host.log("saw " + host.clock().instant());
        });
  }

  static void uptimes(Host host) {
    host.after(
        Duration.ofMillis(100),
        () -> {
          var jvm = ManagementFactory.getRuntimeMXBean();
          var threads = ManagementFactory.getThreadMXBean();
          var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
          host.log("saw " + jvm.getUptime());
          host.log("saw " + (host.clock().millis() - jvm.getStartTime()));
          host.log("saw " + threads.getCurrentThreadCpuTime() / 1_000_000);
          host.log("saw " + threads.getCurrentThreadUserTime() / 1_000_000);
          host.log("saw " + system.getProcessCpuTime() / 1_000_000);
        });
  }

  /** Collects so often that the thread of the Cleaner would have time for the first action. */
  static void cleans(Host host) {
    var cleaner = Cleaner.create();
    var cleaned = new StringBuffer();
    cleaner.register(new Object(), () -> cleaned.append("collected"));
    var cleanable = cleaner.register(host, () -> cleaned.append("closed"));
    for (int i = 0; i < 10; i++) {
      System.gc();
    }
    cleanable.clean();
    cleanable.clean();
    host.log("saw " + cleaned);
  }

  /** Has the instructions of varying length before a call that the agent must find. */
  static void switches(Host host) {
    int sum =
        switch (host.start().id()) {
          case 1 -> 184;
          case 2 -> 2;
          case 3 -> 3;
          default -> 0;
        };
    sum +=
        switch (sum) {
          case 184 -> 1;
          case 100_000 -> 2;
          default -> 3;
        };
    sum += 1000;
    host.log("saw " + sum + " " + (System.nanoTime() - host.nanoTime()));
  }

  static void tasks(Host host) {
    long start = host.clock().millis();
    Function<String, Runnable> says =
        name -> () -> host.log("saw " + name + " " + (host.clock().millis() - start));
    ScheduledExecutorService executor = host.newExecutor();
    executor.scheduleAtFixedRate(says.apply("rate"), 10, 20, TimeUnit.MILLISECONDS);
    executor.schedule(says.apply("late"), 60, TimeUnit.MILLISECONDS);
    executor.schedule(says.apply("never"), Long.MAX_VALUE, TimeUnit.DAYS);
    executor.schedule(says.apply("cancelled"), 5, TimeUnit.MILLISECONDS).cancel(true);
    executor.execute(says.apply("first"));
    CompletableFuture.runAsync(says.apply("second"), executor);
    host.after(Duration.ofMillis(40), executor::shutdown);
    host.after(Duration.ofMillis(70), executor::shutdownNow);
    host.after(Duration.ofMillis(80), executor::close);
    host.every(Duration.ofMillis(140), says.apply("other"));
  }

  static void spins(Host host) {
    if (host.clock().millis() % 1000 < 3) {
      host.after(Duration.ZERO, () -> spins(host));
    } else {
      host.log("saw time pass");
    }
  }

  static void calls(Host host) {
    byte[] delays = host.start().incarnation() == 1 ? new byte[] {30} : new byte[] {40, 120};
    for (byte delay : delays) {
      host.call(
          2,
          new Message(Message.Kind.PLAIN, 0, new byte[] {delay}),
          Duration.ofMillis(100),
          reply -> host.log("saw " + reply.map(Arrays::toString).orElse("timeout")));
    }
  }

  static void saves(Host host) {
    Disk disk = host.disk();
    Runnable show =
        () ->
            host.log(
                "saw "
                    + List.of(
                        disk.term(),
                        disk.votedFor(),
                        disk.lastIndex(),
                        disk.termAt(2).orElse(0),
                        disk.keys().keySet()));
    if (host.start().incarnation() == 1) {
      disk.save().vote(2, 1).key("gone", new byte[1]).key("kept", new byte[1]).sync();
      disk.save().append(1, Collections.nCopies(2, Entry.noop(1))).sync();
      disk.save().key("gone", new byte[0]).begin(show);
      host.after(Duration.ofMillis(100), () -> disk.save().key("lost", new byte[1]).begin(show));
    }
    show.run();
  }

  static void leaves(Host host) {
    host.disk().save().vote(2, 0).sync();
    host.after(Duration.ofMillis(50), host::leave);
    host.every(Duration.ofMillis(30), () -> host.log("saw start " + host.start().incarnation()));
  }

  static void forms(Host host) {
    host.formed();
  }

  static void retransmits(Host host) {
    host.send(2, new Message(Message.Kind.PLAIN, 0, new byte[1]).retransmission());
  }

  static void logs(Host host) {
    var logger = LoggerFactory.getLogger(Habits.class);
    logger.info("saw {} and {}, {}", 1, new int[] {2}, null);
    logger.debug("saw too much");
    logger.warn((Marker) null, "saw a {}", "marker");
    logger.error("saw a timeout", new IOException("checked"));
    logger.error("saw its own", new IllegalStateException("intended"));
    logger.error("a call failed", new CompletionException(new IOException()));
    CompletableFuture.failedFuture(new IllegalStateException("no leader")).thenRun(() -> {});
    Duration.between(Instant.MIN, host.clock().instant()); // catches an overflow
    System.out.print("saw a print");
  }
}
