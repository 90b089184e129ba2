package whitewater.internal;

import java.lang.ref.Cleaner;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Gets the calls that {@link Agent} has redirected. The JDK's classes call it, so it lives on the
 * boot class path, and may use nothing else of the kit.
 */
public final class Hooks {
  /** The time at which each run begins, which is the year 2000. */
  public static final long EPOCH_NANOS = 946_684_800_000_000_000L;

  // `new Random()` gets the seed NO_SEED, which its constructor turns into the state UNSEEDED. That
  // state never advances, and only marks the Random. Each of its draws comes from the running
  // server, even if a static field shares the Random among servers.
  private static final long NO_SEED = 0x7768_6974_6577L;
  private static final long UNSEEDED = NO_SEED ^ 0x5DEECE66DL;

  /** The process ID outside of servers. Linux has none that high, so no real process shares it. */
  public static final int LOWEST_PROCESS_ID = 5_000_000;

  /** The threads that were started outside of any server, each with the stack of that call. */
  public static final Map<Thread, Throwable> THREADS = new ConcurrentHashMap<>();

  private static final Thread MAIN = Thread.currentThread();
  private static final Random OUTSIDE_SERVERS = new Random(0);
  private static Simulation running;
  private static long readingsOfWaits;

  /** The replacement for the real machine while a server runs. */
  public interface Simulation {
    /** Returns the nanoseconds since 1970. */
    long nanoTime();

    /** Returns the time of this start, in nanoseconds since 1970. */
    long startNanos();

    /** Returns 64 random bits. */
    long draw();

    /** Returns the process ID of this start. */
    int processId();

    /** Ends the run because of something that can't be simulated. The caller throws the result. */
    Error refuse(String problem, String remedy);

    /** Takes each unchecked exception, before its constructor has finished. */
    void created(Throwable thrown);

    /** Takes an exception that was logged as an error. */
    void swallowed(Throwable thrown);

    /** Returns true if anybody reads the log. */
    boolean isRecorded();

    /** Adds a line to the trace. */
    void log(String line);
  }

  private Hooks() {}

  /** Sets the running server, or null between two events. */
  public static void simulate(Simulation server) {
    running = server;
  }

  /** Returns the server that the current thread runs, or null. */
  public static Simulation simulation() {
    return Thread.currentThread() == MAIN ? running : null;
  }

  /** Returns true if the current thread runs a server. */
  public static boolean isSimulating() {
    return simulation() != null;
  }

  /** Replaces System.nanoTime(). While no server runs, the main thread gets EPOCH_NANOS. */
  public static long nanoTime() {
    if (Thread.currentThread() != MAIN) {
      return System.currentTimeMillis() * 1_000_000;
    }
    return running == null ? EPOCH_NANOS : running.nanoTime();
  }

  /** Replaces System.currentTimeMillis(). */
  public static long currentTimeMillis() {
    return nanoTime() / 1_000_000;
  }

  /** Replaces the source of Instant.now(), which counts from a second of its own choice. */
  public static long nanosSince(long second) {
    return nanoTime() - second * 1_000_000_000;
  }

  /**
   * Replaces the clock of the JDK's timed waits. In a server, it hardly moves, so even a short wait
   * goes on to block, and is refused. With the real clock, the machine's load would decide that.
   */
  public static long clockOfWaits() {
    return isSimulating() ? ++readingsOfWaits : System.nanoTime();
  }

  /** Replaces RuntimeMXBean.getStartTime(). */
  public static long startTime(Object jvm) {
    return (isSimulating() ? running.startNanos() : EPOCH_NANOS) / 1_000_000;
  }

  /** Replaces RuntimeMXBean.getUptime(). */
  public static long uptime(Object jvm) {
    return currentTimeMillis() - startTime(jvm);
  }

  /** Replaces the CPU time of the process by its uptime, in nanoseconds. */
  public static long cpuTimeOfProcess(Object system) {
    return uptime(null) * 1_000_000;
  }

  /** Replaces the CPU time of a thread by that of the process. */
  public static long cpuTime(long thread) {
    return cpuTimeOfProcess(null);
  }

  /** Replaces the process ID in RuntimeMXBean.getName(). */
  public static int processId(Object jvm) {
    return isSimulating() ? running.processId() : LOWEST_PROCESS_ID;
  }

  /** Replaces ProcessHandle.pid(). */
  public static long idOfProcess(ProcessHandle process) {
    return process.equals(ProcessHandle.current()) ? processId(null) : process.pid();
  }

  /** Returns 0 in place of a number of the JDK that differs from one JVM to the next. */
  public static long zero() {
    return 0;
  }

  /** Replaces the direction in which immutable sets and maps iterate. */
  public static boolean isReversed() {
    return false;
  }

  /** Returns the special seed that marks a Random which was created without one. */
  public static long noSeed() {
    return NO_SEED;
  }

  /** Returns the state from which a Random computes its next number. */
  public static long stateOfRandom(AtomicLong state) {
    return state.get() == UNSEEDED ? draw() : state.get();
  }

  /** Stores the next state of a Random, if it has a seed. */
  public static boolean advanceRandom(AtomicLong state, long old, long next) {
    return state.get() == UNSEEDED || state.compareAndSet(old, next);
  }

  /** Seeds a SplittableRandom, or a result of RandomGenerator.of(), that was given no seed. */
  public static long newSeed(AtomicLong source, long step) {
    return draw();
  }

  /** Replaces the state of a ThreadLocalRandom. */
  public static long nextSeed(ThreadLocalRandom random) {
    return draw();
  }

  /** Replaces the provider behind SecureRandom.nextBytes(). */
  public static void nextBytes(Object provider, byte[] bytes) {
    new SplittableRandom(draw()).nextBytes(bytes);
  }

  /** Replaces the provider behind SecureRandom.generateSeed(). */
  public static byte[] generateSeed(Object provider, int size) {
    byte[] bytes = new byte[size];
    nextBytes(provider, bytes);
    return bytes;
  }

  private static long draw() {
    return isSimulating() ? running.draw() : OUTSIDE_SERVERS.nextLong();
  }

  /** Runs at the end of the constructors of RuntimeException and Error. */
  public static void created(Throwable thrown) {
    if (isSimulating()) {
      running.created(thrown);
    }
  }

  /**
   * Replaces Cleaner.register(), as if the collector never found the object. The action would
   * otherwise run on a real thread, at a time that no seed decides.
   */
  public static Cleaner.Cleanable cleanup(Cleaner cleaner, Object object, Runnable action) {
    var pending = new AtomicReference<>(action);
    return () -> pending.getAndSet(() -> {}).run();
  }

  /** Replaces the native part of Thread.start(), which also starts the carrier of a virtual one. */
  public static void startThread(Thread thread) throws Throwable {
    // The JDK's housekeeping, such as a Cleaner, never runs a server's work.
    boolean isHousekeeping = thread.getClass().getName().endsWith(".InnocuousThread");
    if (isSimulating() && !isHousekeeping) {
      throw running.refuse("starts a real thread", "do that work on Host.newExecutor() instead");
    }
    callNative(Thread.class.getDeclaredMethod("start0"), thread);
    if (!isHousekeeping) {
      THREADS.put(thread, new Throwable());
    }
  }

  /** Replaces Thread.currentThread() right before a wait, and ends the run if it is a server's. */
  public static Thread blockingThread() {
    if (isSimulating()) {
      throw running.refuse("blocks the only thread", "go on in a callback instead");
    }
    return Thread.currentThread();
  }

  /** Replaces the native part of Thread.sleep(). */
  public static void sleep(long nanos) throws Throwable {
    if (isSimulating() && nanos > 0) {
      throw running.refuse("lets the real thread sleep", "use Host.after() instead");
    }
    callNative(Thread.class.getDeclaredMethod("sleepNanos0", long.class), null, nanos);
  }

  private static void callNative(Method method, Thread thread, Object... arguments)
      throws Throwable {
    method.setAccessible(true);
    try {
      method.invoke(thread, arguments);
    } catch (InvocationTargetException wrapper) {
      throw wrapper.getCause();
    }
  }
}
