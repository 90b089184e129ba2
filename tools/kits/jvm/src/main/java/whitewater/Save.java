package whitewater;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import whitewater.internal.Frame;

/**
 * A write to the {@link Disk}, which takes effect as a whole or not at all. Within one, the
 * snapshot comes first, then the compaction, and then the entries. The log, the term and vote, the
 * snapshot, and the keys are separate files, so only saves that share one become durable in order,
 * unless you declare {@link Needs#ONE_LOG}.
 *
 * <pre>{@code
 * long id = disk.save().append(index, entries).key("commit", commit).begin();
 * host.send(leader, acknowledgement.afterSave(id));
 * }</pre>
 */
public final class Save {
  private final DiskState disk;
  private final Guard guard;
  private final Map<String, byte[]> keys = new TreeMap<>();
  private boolean hasVote;
  private long term;
  private int votedFor;
  private long firstIndex;
  private List<Entry> entries = List.of();
  private Snapshot snapshot = Snapshot.NONE;
  private List<Member> snapshotMembers = List.of();
  private boolean keepsLog;
  private long compactIndex;

  Save(DiskState disk, Guard guard) {
    this.disk = disk;
    this.guard = guard;
  }

  /** Sets the term, and the server that got the vote in it, or 0. */
  public Save vote(long term, int votedFor) {
    hasVote = true;
    this.term = Guard.nonNegative(term, "a term");
    this.votedFor = (int) Guard.nonNegative(votedFor, "a vote");
    return this;
  }

  /** Replaces the log from this index on. */
  public Save append(long firstIndex, List<Entry> entries) {
    if (firstIndex < 1) {
      throw Guard.misused("saves at index " + firstIndex, "if your log begins at 0, add 1");
    }
    if (this.firstIndex != 0) {
      throw Guard.misused("changes the log twice in one save", "one append also truncates");
    }
    this.firstIndex = firstIndex;
    this.entries = List.copyOf(entries);
    return this;
  }

  /** Removes the entry at this index, and all later ones. */
  public Save truncate(long firstIndex) {
    return append(firstIndex, List.of());
  }

  /**
   * Stores a snapshot. The log keeps the entries after it if it has the snapshot's last entry, and
   * is emptied otherwise.
   */
  public Save snapshot(Snapshot snapshot) {
    this.snapshot = snapshot;
    return this;
  }

  /** Stores a snapshot and leaves the log alone, for a library that compacts in another step. */
  public Save snapshotBesideLog(Snapshot snapshot) {
    keepsLog = true;
    return snapshot(snapshot);
  }

  /**
   * Reports the members that the library has put into the snapshot, for the check {@code
   * snapshot_members}. They aren't stored, so keep them in the snapshot's metadata, too.
   */
  public Save snapshotMembers(List<Member> members) {
    snapshotMembers = List.copyOf(Guard.nonNull(members, "a list of members"));
    return this;
  }

  /** Removes the entries up to and including this index. A shorter log resumes after it. */
  public Save compact(long index) {
    compactIndex = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Stores anything else, such as the commit index. An empty value removes the key. */
  public Save key(String name, byte[] value) {
    keys.put(name, Guard.nonNull(value, "a value"));
    return this;
  }

  /** Writes, and blocks the server until that is durable. */
  public void sync() {
    write(0);
  }

  /** Writes in the background, and returns an ID for {@link Message#afterSave}. */
  public long begin() {
    return begin(() -> {});
  }

  /** Writes in the background, returns the ID, and runs a task once the write is durable. */
  public long begin(Runnable whenDurable) {
    long id = disk.beginSave(Guard.nonNull(whenDurable, "a task"));
    write(id);
    return id;
  }

  private void write(long id) {
    applyToState();
    Frame frame = new Frame('S').put(disk.votedFor).put(disk.term).put(id).put(firstIndex);
    frame.put(entries.size());
    entries.forEach(entry -> entry.write(frame));
    snapshot.write(frame);
    frame.put(keys.size());
    keys.forEach((name, value) -> frame.put(name).put(value));
    frame.put(keepsLog).put(compactIndex);
    frame.put(snapshotMembers.size());
    snapshotMembers.forEach(member -> member.write(frame));
    guard.act(frame);
  }

  private void applyToState() {
    if (hasVote) {
      disk.term = term;
      disk.votedFor = votedFor;
    }
    if (snapshot.index() != 0) {
      disk.snapshot = snapshot;
      if (!keepsLog) {
        disk.beginAfterSnapshot();
      }
    }
    disk.compact(compactIndex);
    if (firstIndex != 0) {
      disk.replace(firstIndex, entries);
    }
    keys.forEach(
        (name, value) -> disk.keys.compute(name, (k, old) -> value.length == 0 ? null : value));
  }
}
