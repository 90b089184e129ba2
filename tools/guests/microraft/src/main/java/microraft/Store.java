package microraft;

import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Member;
import whitewater.Save;
import whitewater.Snapshot;

/**
 * A store whose changes are sure to be durable only after a flush.
 *
 * <p>By default, it has one open transaction, like RaftSqliteStore, so each method that flushes
 * commits all earlier changes at once. With split writes, it promises only what RaftStore asks for:
 * saving a term flushes nothing else, and a flush takes several writes.
 *
 * <p>The chunks of an incomplete snapshot stay in memory, because a restart would discard them.
 */
final class Store implements RaftStore {
  static final String IS_VOTING = "is-voting";
  static final String INITIAL_MEMBERS = "initial-members";

  private final Host host;
  private final boolean isSplit;
  private final Map<Long, SortedMap<Integer, Object>> chunksByIndex = new HashMap<>();
  private long snapshotIndex;
  private boolean isSnapshotDeleted;

  // The open transaction replaces the log from tailIndex on by these entries, unless that is 0.
  private final List<Entry> tail = new ArrayList<>();
  private long tailIndex;
  private Save transaction;
  private Save snapshotFile; // only with split writes, and null if no snapshot waits

  Store(Host host) {
    this.host = host;
    isSplit = host.start().option("writes").equals("split");
    snapshotIndex = host.disk().snapshot().map(Snapshot::index).orElse(0L);
    transaction = host.disk().save();
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState local) {
    persistAndFlush(save -> save.key(IS_VOTING, new Encoder().flag(local.isVoting()).finish()));
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    persistAndFlush(save -> save.key(INITIAL_MEMBERS, new Encoder().view(members).finish()));
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState state) {
    persistAndFlush(save -> save.vote(state.getTerm(), Endpoint.idOf(state.getVotedFor())));
  }

  private void persistAndFlush(UnaryOperator<Save> change) {
    if (isSplit) {
      change.apply(host.disk().save()).sync();
    } else {
      change.apply(transaction);
      flush();
    }
  }

  /** Adds entries. Older versions of the interface have only {@link #persistLogEntry}. */
  public void persistLogEntries(List<LogEntry> entries) {
    entries.forEach(this::persistLogEntry);
  }

  /** Adds one entry. */
  public void persistLogEntry(LogEntry entry) {
    if (entry.getIndex() != tailIndex + tail.size()) {
      // Our disk would remove the rest of the log, and so repair a missing truncation.
      boolean isAtEnd = tailIndex == 0 && entry.getIndex() == host.disk().lastIndex() + 1;
      if (!isAtEnd && entry.getIndex() != snapshotIndex + 1) {
        host.fail("broken promise: an entry continues neither the log nor the snapshot");
      }
      tail.clear();
      tailIndex = entry.getIndex();
    }
    tail.add(Encoder.stored(entry));
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    if (tailIndex == 0 || index < tailIndex) {
      tailIndex = index;
    }
    tail.subList((int) (index - tailIndex), tail.size()).clear();
  }

  @Override
  public void truncateLogEntriesUntil(long index) {
    transaction.compact(index);
  }

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {
    var chunks = chunksByIndex.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
    chunks.put(chunk.getSnapshotChunkIndex(), chunk.getOperation());
    if (chunks.size() == chunk.getSnapshotChunkCount() && chunk.getIndex() > snapshotIndex) {
      byte[] members = new Encoder().view(chunk.getGroupMembersView()).finish();
      complete(
          new Snapshot(chunk.getIndex(), chunk.getTerm(), Machine.join(chunks.values()), members),
          listed(chunk.getGroupMembersView()));
    }
  }

  private static List<Member> listed(RaftGroupMembersView view) {
    return view.getMembers().stream()
        .map(server -> new Member(Endpoint.idOf(server), view.getVotingMembers().contains(server)))
        .toList();
  }

  private void complete(Snapshot snapshot, List<Member> members) {
    snapshotIndex = snapshot.index();
    isSnapshotDeleted = false;
    chunksByIndex.keySet().removeIf(index -> index <= snapshotIndex);
    snapshotFile = isSplit ? host.disk().save() : null;
    (isSplit ? snapshotFile : transaction).snapshotBesideLog(snapshot).snapshotMembers(members);
    boolean conflicts =
        host.disk().entry(snapshotIndex).filter(last -> last.term() != snapshot.term()).isPresent();
    if (conflicts && host.start().option("conflicting-log").equals("dropped")) {
      truncateLogEntriesFrom(snapshotIndex);
    }
  }

  @Override
  public void deleteSnapshotChunks(long index, int count) {
    chunksByIndex.remove(index);
    isSnapshotDeleted |= index == snapshotIndex;
  }

  @Override
  public void flush() {
    if (isSnapshotDeleted) {
      // Our disk can't delete a snapshot. Doing so would lose data anyway, because the log no
      // longer has the entries that the snapshot covered.
      host.fail("it deleted its latest snapshot");
    }
    List<Save> writes = new ArrayList<>(List.of(transaction));
    if (tailIndex != 0) {
      int cut = isSplit ? sizeOfFirstWrite() : tail.size();
      transaction.append(tailIndex, tail.subList(0, cut));
      if (cut < tail.size()) {
        writes.add(host.disk().save().append(tailIndex + cut, tail.subList(cut, tail.size())));
      }
    }
    if (snapshotFile != null) {
      writes.add(host.random().nextInt(writes.size() + 1), snapshotFile);
    }
    writes.forEach(Save::sync);
    transaction = host.disk().save();
    snapshotFile = null;
    tail.clear();
    tailIndex = 0;
  }

  /**
   * With split writes, writes unflushed entries in the background, as the operating system would.
   * An empty tail stays open, so that the next flush waits for them.
   */
  void writeBehind() {
    if (isSplit && !tail.isEmpty()) {
      transaction.append(tailIndex, tail).begin();
      transaction = host.disk().save();
      tailIndex += tail.size();
      tail.clear();
    }
  }

  /** Draws how many entries the first write of a flush has. It has none only if it truncates. */
  private int sizeOfFirstWrite() {
    int least = tailIndex <= host.disk().lastIndex() ? 0 : Math.min(1, tail.size());
    return host.random().nextInt(least, tail.size() + 1);
  }
}
