package whitewater;

import java.nio.charset.StandardCharsets;
import whitewater.internal.Frame;
import whitewater.internal.Hooks;
import whitewater.internal.Logging;
import whitewater.internal.Pipe;

/** Runs one start of a server: each of its events, and then the tasks that are due. */
final class Incarnation {
  // A task may resubmit itself until a message arrives. That would never end, because the clock
  // stands still during an event. So after this many tasks, the server pauses.
  private static final int MOST_TASKS_AT_ONCE = 1000;
  private static final long PAUSE_MICROS = 1000;

  private enum Event {
    NONE,
    TICK,
    MESSAGE,
    SAVED,
    PROPOSE,
    READ,
    CHANGE_MEMBERS,
    TRANSFER_LEADERSHIP,
    SNAPSHOT_TAKEN,
    CHANGE_STEP,
    FILE_SYNCED,
    SHUT_DOWN,
    REQUEST,
    OPERATION
  }

  /** Creates the adapter's server, usually by calling its constructor. */
  interface ServerFactory {
    Server create(Host host) throws Exception;
  }

  private interface Work {
    void run() throws Exception;
  }

  private final Guard guard;
  private final DiskState disk;
  private final Host host;
  private final Sandbox sandbox;
  private Server server;
  private Status reported;

  Incarnation(Boot boot, Settings settings, Pipe pipe) {
    guard = new Guard(pipe, settings.handles);
    disk = boot.disk();
    host = new Host(boot, guard);
    sandbox = new Sandbox(host, guard, settings, boot.seed());
  }

  /** Creates the server, runs it until it is idle, and returns the frame with its status. */
  Frame start(ServerFactory factory) {
    return run(() -> server = factory.create(host));
  }

  /** Delivers an event, runs the server until it is idle, and returns the frame with its status. */
  Frame step(Frame event) {
    return run(() -> deliver(event));
  }

  /** Moves the clock to the event's time, and calls the server's method for that kind of event. */
  private void deliver(Frame frame) throws Exception {
    final Event event = Event.values()[(int) frame.number()];
    final int peer = (int) frame.number();
    host.time.set(frame.number());
    final boolean isJoint = peer == 1; // in a change of members, that field is a flag
    long id = frame.number();
    Frame data = frame.nested();
    host.applyDelayMicros = frame.number();
    switch (event) {
      case MESSAGE -> host.network.deliver(peer, data, server);
      case SAVED -> disk.saved(peer == 0 ? 0 : id, id, task -> host.timers.add(0, task));
      case PROPOSE -> server.propose(id, data.rest());
      case READ -> server.read(id);
      case CHANGE_MEMBERS -> server.changeMembers(data.list(Member::read), isJoint);
      case CHANGE_STEP -> server.changeStep(data.list(Change::read), isJoint);
      case TRANSFER_LEADERSHIP -> server.transferLeadership(peer);
      case SNAPSHOT_TAKEN -> server.snapshotTaken(id, data.rest());
      case SHUT_DOWN -> server.shutDown();
      case REQUEST -> server.request(id, Request.read(data));
      case OPERATION -> server.operate(new String(data.rest(), StandardCharsets.UTF_8), id);
      default -> {} // a tick only lets timers run
    }
  }

  private Frame run(Work work) {
    Hooks.simulate(sandbox);
    try {
      return guard.run(() -> runUntilIdle(work)).orElseGet(() -> new Frame('D'));
    } finally {
      Logging.endLine();
      Thread.interrupted(); // clears the flag, because the next server gets the same thread
      Hooks.simulate(null);
    }
  }

  /**
   * Does the work, and then runs tasks until none is due. A leader may commit in one task and step
   * down in the next, so a changed status is reported before each task.
   */
  private Frame runUntilIdle(Work work) throws Exception {
    work.run();
    for (int tasks = 0; !guard.hasEnded(); tasks++) {
      if (tasks == MOST_TASKS_AT_ONCE) {
        return done(host.time.reading() + PAUSE_MICROS);
      }
      if (!host.timers.isDue()) {
        server.idle();
      }
      if (!host.timers.isDue()) {
        return done(host.timers.nextReading());
      }
      reportIfChanged();
      host.timers.runNext();
    }
    return done(0);
  }

  private void reportIfChanged() {
    Status status = status();
    if (status.hasChangedSince(reported)) {
      host.report(status);
      reported = status;
    }
  }

  private Frame done(long nextTick) {
    reported = status();
    return reported.write(new Frame('D'), host.start().members(), host.time, nextTick);
  }

  private Status status() {
    Status status = server.status();
    if (status == null) {
      throw Guard.unsupported(server.getClass().getName() + ".status must not return null");
    }
    return status;
  }
}
