package whitewater;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import whitewater.internal.Frame;

/**
 * The contents of a disk, and its saves in flight. A {@link Save} changes them, and a {@link Disk}
 * reads them. They change as in Whitewater's disk_contents.cpp, so a server reads the same before
 * and after a restart.
 */
final class DiskState {
  final Map<String, byte[]> keys = new TreeMap<>();
  long term;
  int votedFor;
  long firstIndex;
  Snapshot snapshot;

  private final List<Entry> entries;
  private final NavigableMap<Long, Runnable> waiting = new TreeMap<>();
  private long lastBegun;

  DiskState(Frame boot) {
    term = boot.number();
    votedFor = (int) boot.number();
    firstIndex = boot.number();
    entries = new ArrayList<>(boot.list(Entry::read));
    snapshot = Snapshot.read(boot);
  }

  long end() {
    return firstIndex + entries.size();
  }

  /** Returns a view of the entries from {@code from} up to, but excluding, {@code to}. */
  List<Entry> range(long from, long to) {
    return entries.subList(position(from), position(Math.max(from, to)));
  }

  OptionalLong termAt(long index) {
    if (firstIndex <= index && index < end()) {
      return OptionalLong.of(entries.get(position(index)).term());
    }
    return index == snapshot.index() ? OptionalLong.of(snapshot.term()) : OptionalLong.empty();
  }

  /** Removes the entries that the snapshot covers, or all if the log conflicts with it. */
  void beginAfterSnapshot() {
    long index = snapshot.index();
    if (firstIndex > index + 1 || termAt(index).orElseThrow() != snapshot.term()) {
      entries.clear();
      firstIndex = index + 1;
    }
    compact(index);
  }

  void compact(long upTo) {
    range(firstIndex, upTo + 1).clear();
    firstIndex = Math.max(firstIndex, upTo + 1);
  }

  void replace(long index, List<Entry> added) {
    if (index > end() && !added.isEmpty()) {
      compact(index - 1); // after a gap, the log begins again at this index
    }
    range(index, end()).clear();
    long uncovered = Math.max(index, snapshot.index() + 1);
    if (added.isEmpty() || uncovered < index + added.size()) {
      firstIndex = Math.min(firstIndex, uncovered);
    }
    int covered = (int) Math.min(added.size(), Math.max(0, firstIndex - index));
    entries.addAll(added.subList(covered, added.size()));
  }

  /** Queues the callback of a save in the background, and returns the save's ID. */
  long beginSave(Runnable whenDurable) {
    waiting.put(++lastBegun, whenDurable);
    return lastBegun;
  }

  /** Passes the callbacks of these saves to the executor, because they are durable. */
  void saved(long firstId, long lastId, Consumer<Runnable> executor) {
    Map<Long, Runnable> durable = waiting.subMap(firstId, true, lastId, true);
    durable.values().forEach(executor);
    durable.clear();
  }

  private int position(long index) {
    return (int) (Math.min(Math.max(index, firstIndex), end()) - firstIndex);
  }
}
