package whitewater;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import whitewater.internal.Frame;
import whitewater.internal.SimulatedClock;
import whitewater.internal.SimulatedExecutor;
import whitewater.internal.Timers;

/**
 * The simulated machine of one start of a server. Its actions take effect in the order of your
 * calls, and a crash can fall between any two. Its clock stands still during an event. After a
 * crash, the new server gets a new host, without the old one's timers and tasks.
 *
 * <pre>{@code
 * host.every(host.start().heartbeatInterval(), node::tick);
 * host.disk().save().vote(term, candidate).sync();
 * host.send(candidate, new Message(Kind.REQUEST_VOTE_REPLY, term, data).accepted(true));
 * }</pre>
 */
public final class Host {
  final SimulatedClock time;
  final Timers timers;
  final Network network;
  long applyDelayMicros;

  private final Guard guard;
  private final Start start;
  private final Disk disk;
  private final Random random;
  private final Clock clock;
  private final ScheduledExecutorService executor;

  Host(Boot boot, Guard guard) {
    this.guard = guard;
    start = boot.start();
    disk = new Disk(boot.disk(), guard);
    time = boot.clock();
    applyDelayMicros = boot.applyDelayMicros();
    random = new Random(boot.seed());
    clock = time.withZone(ZoneOffset.UTC);
    timers = new Timers(time);
    network = new Network(start, guard, timers);
    executor = newExecutor();
  }

  /** Returns the server's ID, and the settings of the scenario. */
  public Start start() {
    return start;
  }

  /** Returns the server's disk, which holds what was durable at the last crash. */
  public Disk disk() {
    return disk;
  }

  /** Returns the server's clock. It may drift, but never goes back. */
  public Clock clock() {
    return clock;
  }

  /** Returns the time of {@link #clock} in nanoseconds. */
  public long nanoTime() {
    return time.nanos();
  }

  /** Returns random numbers that follow the seed. So do the JDK's generators, but more slowly. */
  public Random random() {
    return random;
  }

  /**
   * Returns an executor in simulated time. The tasks of all executors run after the current event,
   * one at a time, in the order in which they became due. So none may wait for another.
   */
  public ScheduledExecutorService newExecutor() {
    return new SimulatedExecutor(timers, guard::swallowed);
  }

  /** Runs a task after this delay, unless the result is cancelled. */
  public Future<?> after(Duration delay, Runnable task) {
    return executor.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
  }

  /** Runs a task again and again, with this pause before each run. */
  public Future<?> every(Duration pause, Runnable task) {
    long nanos = TimeUnit.NANOSECONDS.convert(pause);
    return executor.scheduleWithFixedDelay(task, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  /** Sends a message to another server's {@link Server#receive}. */
  public void send(int to, Message message) {
    network.send(to, 0, message);
  }

  /**
   * Sends a message to another server's {@link Server#receiveCall}. Later, {@code onReply} runs
   * once: with the data of the reply, or empty at the timeout.
   */
  public void call(int to, Message message, Duration timeout, Consumer<Optional<byte[]>> onReply) {
    network.call(to, message, timeout, onReply);
  }

  /** Applies a committed command. Call it once for each, in order, and again after a restart. */
  public void apply(long index, byte[] command) {
    guard.act(new Frame('A').put(Guard.nonNegative(index, "an index")).put(command));
  }

  /** Returns how long committed entries must now wait, for {@link Supports#LATE_APPLYING}. */
  public Duration applyDelay() {
    return time.duration(applyDelayMicros);
  }

  /**
   * Promises that a proposal, read, or request never takes effect. {@code leader} is the server
   * that the client should try next, or 0.
   */
  public void refuse(long id, int leader) {
    guard.act(new Frame('X').put(id).put(Guard.nonNegative(leader, "the leader")));
  }

  /** Says that a read is linearizable once this index is applied. */
  public void serveRead(long id, long index) {
    guard.act(new Frame('R').put(id).put(Guard.nonNegative(index, "an index")));
  }

  /** Asks for {@link Server#snapshotTaken}, at this index or a later one. */
  public void takeSnapshot(long index) {
    guard.act(new Frame('T').put(index));
  }

  /**
   * Returns the state for a snapshot. Call it only when exactly the commands up to this index have
   * been applied.
   */
  public byte[] state(long index) {
    return guard.ask(new Frame('Q').put(index)).bytes();
  }

  /** Replaces the applied state by that of another server's snapshot. Save the snapshot, too. */
  public void restore(long index, byte[] state) {
    guard.act(new Frame('L').put(index).put(state));
  }

  /**
   * Returns true if a fault makes the state machine fail this snapshot. Ask where the library calls
   * it, and throw. If you don't ask, the fault ends the process instead.
   */
  public boolean snapshotFails() {
    return guard.ask(new Frame('H').put(1)).number() != 0;
  }

  /** Does the same as {@link #snapshotFails} for loading a snapshot. */
  public boolean restoreFails() {
    return guard.ask(new Frame('H').put(2)).number() != 0;
  }

  /** Answers a request, with the value that a get has found, or the index of a write, or 0. */
  public void answer(long id, Request.Outcome outcome, byte[] value, long index) {
    byte[] found = value == null ? new byte[0] : value;
    guard.act(new Frame('W').put(outcome.ordinal() + 1).put(id).put(found).put(index));
  }

  /** Reports data on which all servers must agree, such as a checksum of the state at an index. */
  public void observe(String sequence, long position, byte[] data) {
    observe(sequence, position, Guard.nonNull(data, "data"), 0, 0);
  }

  /**
   * Reports what a watch, a subscriber to the sequence, has seen. It must see each position once
   * and in order, beginning at {@code from}, or anywhere if that is 0. Null data says that the
   * watch is complete up to this position.
   */
  public void observe(String sequence, long position, byte[] data, long subscriber, long from) {
    Frame frame = new Frame('V').put(sequence).put(position).put(data == null ? new byte[0] : data);
    guard.act(frame.put(subscriber).put(from).put(data == null));
  }

  /** Reports the status in the middle of a task. Between two tasks, the kit reports it itself. */
  public void report(Status status) {
    guard.act(status.write(new Frame('P'), start.members(), time, 0));
  }

  /** Adds a line to the trace, as SLF4J and {@code System.out} do. */
  public void log(String line) {
    if (start.isRecorded()) {
      guard.note(new Frame('N').put(line));
    }
  }

  /** Ends the server because of a fatal error, which is a finding. */
  public void fail(String reason) {
    guard.end(new Frame('F').put(reason));
  }

  /**
   * Ends the server because of an exception, such as one that the library passes to a fault
   * handler.
   */
  public void fail(Throwable thrown) {
    guard.crashed(thrown);
  }

  /**
   * Says that this server has seen all initial members join, for {@link Supports#FORMS_CLUSTER}.
   */
  public void formed() {
    guard.act(new Frame('I'));
  }

  /** Ends a server that has shut down or left the cluster, which is no finding. */
  public void leave() {
    guard.leave();
  }
}
