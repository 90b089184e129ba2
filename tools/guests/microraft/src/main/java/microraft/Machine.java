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

  private final Host host;
  private final Runnable onCommittedChange;
  private final long indexAtStart;

  Machine(Host host, Runnable onCommittedChange) {
    this.host = host;
    this.onCommittedChange = onCommittedChange;
    indexAtStart = host.disk().snapshot().map(Snapshot::index).orElse(0L);
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (operation instanceof byte[] command) {
      host.apply(index, command);
    }
    return null;
  }

  @Override
  public void onInternalCommit(long index) {
    onCommittedChange.run();
  }

  @Override
  public Object getNewTermOperation() {
    return Marker.NEW_TERM;
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    split(host.state(index), host.start().chunk()).forEach(chunks);
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    if (index != indexAtStart) { // at a start, Whitewater itself restores the saved snapshot
      host.restore(index, join(chunks));
    }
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
