package whitewater;

import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import whitewater.internal.Frame;
import whitewater.internal.Hooks;
import whitewater.internal.Stack;

/** The simulated clock, random numbers, and log that a server's calls of the JDK are led to. */
final class Sandbox implements Hooks.Simulation {
  // The random generators of static initializers, by class. An initializer runs once per JVM:
  // during seed 1 in a search, but during seed 7 in a replay of seed 7. If it drew from the
  // server's generator, the two would differ. So each class has its own generator.
  private static final Map<String, SplittableRandom> INITIALIZERS = new HashMap<>();

  private final Host host;
  private final Guard guard;
  private final SplittableRandom random;
  private final int processId;
  private final long startNanos;
  private boolean warnsOfClock;

  Sandbox(Host host, Guard guard, Settings settings, long seed) {
    this.host = host;
    this.guard = guard;
    random = new SplittableRandom(host.random().nextLong());
    processId = Hooks.LOWEST_PROCESS_ID + Math.floorMod(seed, 1_000_000);
    startNanos = host.nanoTime();
    warnsOfClock = !settings.readsSystemClock;
  }

  @Override
  public long nanoTime() {
    if (Stack.initializer().isPresent()) {
      return Hooks.EPOCH_NANOS;
    }
    if (warnsOfClock) {
      warnsOfClock = false;
      String problem = " reads the real clock, and got the simulated time; ";
      String remedy = "give the library Host.clock(), or declare Raft.readsSystemClock()";
      guard.note(new Frame('C').put(Stack.caller() + problem + remedy));
    }
    return host.nanoTime();
  }

  @Override
  public long startNanos() {
    return Stack.initializer().isPresent() ? Hooks.EPOCH_NANOS : startNanos;
  }

  @Override
  public long draw() {
    return Stack.initializer().map(Sandbox::randomOfClass).orElse(random).nextLong();
  }

  private static SplittableRandom randomOfClass(String name) {
    return INITIALIZERS.computeIfAbsent(name, key -> new SplittableRandom(key.hashCode()));
  }

  @Override
  public int processId() {
    return Stack.initializer().isPresent() ? Hooks.LOWEST_PROCESS_ID : processId;
  }

  @Override
  public Error refuse(String problem, String remedy) {
    return Guard.misused(problem, remedy);
  }

  /**
   * Records a new exception that no correct library throws, even if the library then catches it.
   * Also records the failure of an async task, which its future would hide.
   */
  @Override
  public void created(Throwable thrown) {
    boolean isFault =
        thrown instanceof AssertionError
            || thrown instanceof NullPointerException
            || thrown instanceof IndexOutOfBoundsException
            || thrown instanceof ClassCastException
            || (thrown instanceof ArithmeticException && "/ by zero".equals(thrown.getMessage()))
            || thrown instanceof NegativeArraySizeException
            || thrown instanceof ConcurrentModificationException;
    if (isFault || (thrown instanceof CompletionException && Stack.endsAsyncTask(thrown))) {
      swallowed(thrown);
    }
  }

  @Override
  public void swallowed(Throwable thrown) {
    if (Stack.initializer().isEmpty()) {
      guard.swallowed(thrown);
    }
  }

  @Override
  public boolean isRecorded() {
    return host.start().isRecorded();
  }

  @Override
  public void log(String line) {
    if (Stack.initializer().isEmpty()) {
      host.log(line);
    }
  }
}
