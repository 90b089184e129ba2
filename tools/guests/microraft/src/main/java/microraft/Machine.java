package microraft;

import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.statemachine.StateMachine;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import whitewater.Host;
import whitewater.Snapshot;

/** Passes commands and snapshots between the library and Whitewater's state machine. */
final class Machine implements StateMachine, InternalCommitAware {
  /** The operations that change nothing. A command is a {@code byte[]}. */
  enum Marker {
    NEW_TERM,
    QUERY
  }

  /** A failure that the scenario has asked for. The library logs it, and goes on. */
  private static final class InjectedFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    InjectedFault(String message) {
      super(message);
    }
  }

  private final Host host;
  private final Runnable onCommittedChange;
  private final long indexAtStart;
  private long appliedIndex;
  private long outageEndNanos;

  Machine(Host host, Runnable onCommittedChange) {
    this.host = host;
    this.onCommittedChange = onCommittedChange;
    indexAtStart = host.disk().snapshot().map(Snapshot::index).orElse(0L);
    appliedIndex = indexAtStart;
  }

  /** Returns true if this machine has thrown the exception, or its cause, on purpose. */
  static boolean isInjected(Throwable thrown) {
    return thrown instanceof InjectedFault || thrown.getCause() instanceof InjectedFault;
  }

  /** Runs an operation, and returns the index of the state that it has seen or made. */
  @Override
  public Object runOperation(long index, Object operation) {
    if (operation instanceof byte[] command) {
      host.apply(index, command);
    }
    if (operation != Marker.QUERY) {
      appliedIndex = index;
    }
    return appliedIndex;
  }

  @Override
  public void onInternalCommit(long index) {
    appliedIndex = index;
    onCommittedChange.run();
  }

  @Override
  public Object getNewTermOperation() {
    return Marker.NEW_TERM;
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    if (host.snapshotFails()) {
      int timeouts = Integer.parseInt(host.start().option("snapshot-outage"));
      outageEndNanos = host.nanoTime() + timeouts * host.start().electionTimeoutMin().toNanos();
      throw new InjectedFault("the state machine can't take a snapshot");
    }
    if (host.nanoTime() < outageEndNanos) {
      throw new InjectedFault("the state machine still can't take a snapshot");
    }
    split(host.state(index), host.start().chunk()).forEach(chunks);
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    if (index == indexAtStart) {
      return; // at a start, Whitewater itself restores the saved snapshot
    }
    if (host.restoreFails()) {
      throw new InjectedFault("the state machine can't install a snapshot");
    }
    host.restore(index, join(chunks));
    appliedIndex = index;
  }

  static List<byte[]> split(byte[] state, long size) {
    List<byte[]> chunks = new ArrayList<>();
    for (long from = 0; from < state.length; from += size) {
      chunks.add(Arrays.copyOfRange(state, (int) from, (int) Math.min(from + size, state.length)));
    }
    return chunks;
  }

  static byte[] join(Collection<Object> chunks) {
    var state = new ByteArrayOutputStream();
    chunks.forEach(chunk -> state.writeBytes((byte[]) chunk));
    return state.toByteArray();
  }
}
