package whitewater;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import whitewater.internal.Frame;
import whitewater.internal.Launcher;

/**
 * Describes a library to Whitewater, and then runs its servers.
 *
 * <pre>{@code
 * Raft.named("mine", "1.0")
 *     .supports(Supports.SNAPSHOTS, Supports.ALWAYS_PRE_VOTE)
 *     .option("storage", "sync", "async")
 *     .serve(Adapter::new);
 * }</pre>
 */
public final class Raft {
  private static final int PROTOCOL_VERSION = 1;
  private static final int HEADER_VERSION = 8;

  private final Settings settings = new Settings();
  private final String name;
  private final String version;
  private final List<int[]> quorums = new ArrayList<>();
  private long supports;
  private long needs;
  private long obeys;
  private long requests;
  private String operations = "";
  private Duration minElectionTimeout = Duration.ZERO;
  private Duration minHeartbeatInterval = Duration.ZERO;
  private int minHeartbeatsPerElection;

  /** Starts a server, for the first time or after a crash. It is usually a constructor. */
  @FunctionalInterface
  public interface Starter {
    /** Returns a server that runs on this host, and has loaded what its disk holds. */
    Server start(Host host) throws Exception;
  }

  private Raft(String name, String version) {
    this.name = Objects.requireNonNull(name, "name");
    this.version = Objects.requireNonNull(version, "version");
  }

  /** Begins a description, with the name and the version that reports show. */
  public static Raft named(String name, String version) {
    return new Raft(name, version);
  }

  /** Adds features and traits. Each feature allows more scenarios, and widens the search. */
  public Raft supports(Supports... features) {
    for (Supports feature : features) {
      supports |= feature.flag;
    }
    return this;
  }

  /** Adds assumptions of the library, which Whitewater then respects. */
  public Raft needs(Needs... assumptions) {
    needs |= flags(assumptions);
    return this;
  }

  /** Adds limits that the library follows. */
  public Raft obeys(Obeys... limits) {
    obeys |= flags(limits);
    return this;
  }

  /** Adds a switch. The search draws one of its values, and {@link Start#option} returns it. */
  public Raft option(String name, String byDefault, String... others) {
    settings.options.put(name, (byDefault + " " + String.join(" ", others)).strip());
    return this;
  }

  /** Declares quorums that aren't simple majorities, for one number of voters. */
  public Raft quorum(int voters, int toElect, int toCommit) {
    quorums.add(new int[] {voters, toElect, toCommit});
    return this;
  }

  /** Declares the shortest timeouts that the library accepts, in the scenario's time. */
  public Raft minTimeouts(Duration election, Duration heartbeat, int heartbeatsPerElection) {
    minElectionTimeout = election;
    minHeartbeatInterval = heartbeat;
    minHeartbeatsPerElection = heartbeatsPerElection;
    return this;
  }

  /**
   * Lets the library's time run faster than the scenario's. With 1000, a library that counts whole
   * seconds can follow timeouts in milliseconds. Every time that a server sees is then scaled.
   */
  public Raft timeScale(int factor) {
    if (factor < 1 || factor > 10_000) {
      throw new IllegalArgumentException("a time scale is from 1 to 10000, not " + factor);
    }
    settings.timeScale = factor;
    return this;
  }

  /** Scales time so that each scenario's shortest election timeout lasts this long for a server. */
  public Raft fixedElectionTimeout(Duration timeout) {
    if (timeout.toMillis() < 1) {
      throw new IllegalArgumentException("an election timeout is at least 1 ms, not " + timeout);
    }
    settings.fixedElectionTimeout = timeout;
    return this;
  }

  /**
   * Declares that the library can't be given a clock. {@code System.nanoTime()} and its relatives
   * always return the simulated time, but without this they also cause a warning.
   */
  public Raft readsSystemClock() {
    settings.readsSystemClock = true;
    return this;
  }

  /**
   * Declares exceptions that the library throws and catches on purpose. They are findings only if
   * nothing catches them. {@link Server} tells which exceptions are findings otherwise.
   */
  public Raft handles(Predicate<Throwable> isIntended) {
    settings.handles = settings.handles.or(isIntended);
    return this;
  }

  /** Puts an entry at index 1 and term 1 on each new disk, such as the first configuration. */
  public Raft initialEntry(Function<List<Member>, Entry> forMembers) {
    settings.initialEntry = forMembers;
    return this;
  }

  /** Limits the requests for {@link Supports#OWN_STATE}. Gets and puts are required. */
  public Raft requests(Request.Kind... kinds) {
    requests |= flags(kinds);
    return this;
  }

  /** Declares the names that {@link Server#operate} accepts. */
  public Raft operations(String... names) {
    operations = String.join(" ", names);
    return this;
  }

  /**
   * Runs servers until Whitewater has finished, and then exits.
   *
   * <p>A simulation needs flags that only a new JVM can get. So this starts your command again, and
   * {@code main} runs twice up to here. It must print nothing on standard output.
   */
  public void serve(Starter starter) {
    try {
      Launcher.requirePreparedJvm();
      Conversation.run(hello(), settings, starter::start);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    System.exit(0);
  }

  private Frame hello() {
    Frame frame = new Frame('H').put(PROTOCOL_VERSION).put(name).put(version);
    frame.put(supports).put(needs).put(minElectionTimeout.toMillis());
    frame.put(settings.initialEntry != null).put(HEADER_VERSION).put(obeys);
    frame.put(minHeartbeatInterval.toMillis()).put(settings.options.size());
    settings.options.forEach((option, values) -> frame.put(option).put(values));
    frame.put(quorums.size());
    quorums.forEach(sizes -> Arrays.stream(sizes).forEach(frame::put));
    // The empty string is for an option that lets a guest use its own files. This kit has none.
    return frame.put("").put(requests).put(operations).put(minHeartbeatsPerElection);
  }

  private static long flags(Enum<?>[] inOrderOfBits) {
    return Stream.of(inOrderOfBits).distinct().mapToLong(flag -> 1L << flag.ordinal()).sum();
  }
}
