package whitewater;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import whitewater.internal.Frame;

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
  final Log log;
  final Map<String, byte[]> keys = new TreeMap<>();
  long term;
  int votedFor;

  private final Fate fate;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private long lastDurable;

  Disk(Fate fate, Frame boot) {
    this.fate = fate;
    term = boot.number();
    votedFor = (int) boot.number();
    log = new Log(boot);
  }

  /** Returns a new write, which does nothing until its {@link Save#sync} or {@link Save#begin}. */
  public Save save() {
    return new Save(this, fate);
  }

  /** Returns the saved term. */
  public long term() {
    return term;
  }

  /** Returns the server that got the vote in that term, or 0. */
  public int votedFor() {
    return votedFor;
  }

  /** Returns the index at which the log begins, even if it is empty. */
  public long firstIndex() {
    return log.firstIndex;
  }

  /** Returns the index of the last entry, or the one before {@link #firstIndex}. */
  public long lastIndex() {
    return log.end() - 1;
  }

  /** Returns the term of an entry in the log, or of the snapshot's last one. */
  public OptionalLong termAt(long index) {
    return log.termAt(index);
  }

  /** Returns the entry at this index, if the log has it. */
  public Optional<Entry> entry(long index) {
    List<Entry> found = log.range(index, index + 1);
    return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
  }

  /** Returns a copy of the whole log. */
  public List<Entry> entries() {
    return entries(log.firstIndex, log.end());
  }

  /** Returns a copy of the entries that the log has in this range, which excludes {@code to}. */
  public List<Entry> entries(long from, long to) {
    return List.copyOf(log.range(from, to));
  }

  /** Returns the latest snapshot. At a start, Whitewater has restored its state already. */
  public Optional<Snapshot> snapshot() {
    return Optional.of(log.snapshot).filter(snapshot -> snapshot.index() != 0);
  }

  /** Returns what {@link Save#key} has stored, sorted by name. */
  public Map<String, byte[]> keys() {
    return Collections.unmodifiableMap(keys);
  }

  /** Returns the ID of the next save in the background. */
  long await(Runnable whenDurable) {
    waiting.add(whenDurable);
    return lastDurable + waiting.size();
  }

  /** Passes on what has waited for this save or an earlier one. */
  void saved(long id, Consumer<Runnable> executor) {
    for (; lastDurable < id; lastDurable++) {
      executor.accept(waiting.remove());
    }
  }
}
