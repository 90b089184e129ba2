package whitewater;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A server's disk. Like a file, it shows each write at once. After a crash, it has only those that
 * had become durable.
 *
 * <pre>{@code
 * disk.save().vote(term, candidate).sync();
 * disk.save().append(disk.lastIndex() + 1, entries).begin(node::flushed);
 * }</pre>
 */
public final class Disk {
  private final DiskState state;
  private final Guard guard;

  Disk(DiskState state, Guard guard) {
    this.state = state;
    this.guard = guard;
  }

  /** Returns a new write, which does nothing until its {@link Save#sync} or {@link Save#begin}. */
  public Save save() {
    return new Save(state, guard);
  }

  /** Returns the saved term. */
  public long term() {
    return state.term;
  }

  /** Returns the server that this one has voted for in the saved term, or 0. */
  public int votedFor() {
    return state.votedFor;
  }

  /** Returns the index at which the log begins, even if it is empty. */
  public long firstIndex() {
    return state.firstIndex;
  }

  /** Returns the index of the last entry, or the one before {@link #firstIndex}. */
  public long lastIndex() {
    return state.end() - 1;
  }

  /** Returns the term of an entry in the log, or of the snapshot's last one. */
  public OptionalLong termAt(long index) {
    return state.termAt(index);
  }

  /** Returns the entry at this index, if the log has it. */
  public Optional<Entry> entry(long index) {
    return state.range(index, index + 1).stream().findFirst();
  }

  /** Returns a copy of the whole log. */
  public List<Entry> entries() {
    return entries(state.firstIndex, state.end());
  }

  /** Returns a copy of the entries that the log has in this range, which excludes {@code to}. */
  public List<Entry> entries(long from, long to) {
    return List.copyOf(state.range(from, to));
  }

  /** Returns the latest snapshot. At a start, Whitewater has restored its state already. */
  public Optional<Snapshot> snapshot() {
    return Optional.of(state.snapshot).filter(snapshot -> snapshot.index() != 0);
  }

  /** Returns what {@link Save#key} has stored, sorted by name. */
  public Map<String, byte[]> keys() {
    return Collections.unmodifiableMap(state.keys);
  }
}
