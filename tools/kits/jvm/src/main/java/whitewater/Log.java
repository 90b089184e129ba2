package whitewater;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import whitewater.internal.Frame;

/**
 * The entries and the snapshot on a disk. They change as in Whitewater's disk_contents.cpp, so a
 * server reads the same before and after a restart.
 */
final class Log {
  long firstIndex;
  Snapshot snapshot;
  private final List<Entry> entries;

  Log(Frame boot) {
    firstIndex = boot.number();
    entries = new ArrayList<>(boot.list(Entry::read));
    snapshot = Snapshot.read(boot);
  }

  long end() {
    return firstIndex + entries.size();
  }

  /** Returns a view of the entries that it has in this half-open range. */
  List<Entry> range(long from, long to) {
    return entries.subList(position(from), position(Math.max(from, to)));
  }

  OptionalLong termAt(long index) {
    if (firstIndex <= index && index < end()) {
      return OptionalLong.of(entries.get(position(index)).term());
    }
    return index == snapshot.index() ? OptionalLong.of(snapshot.term()) : OptionalLong.empty();
  }

  /** Keeps only the entries that continue the snapshot. */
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
      compact(index - 1); // only what follows a gap stays
    }
    range(index, end()).clear();
    long uncovered = Math.max(index, snapshot.index() + 1);
    if (added.isEmpty() || uncovered < index + added.size()) {
      firstIndex = Math.min(firstIndex, uncovered);
    }
    int covered = (int) Math.min(added.size(), Math.max(0, firstIndex - index));
    entries.addAll(added.subList(covered, added.size()));
  }

  private int position(long index) {
    return (int) (Math.min(Math.max(index, firstIndex), end()) - firstIndex);
  }
}
