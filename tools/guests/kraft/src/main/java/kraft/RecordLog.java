package kraft;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.NotifyingRawSnapshotWriter;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import whitewater.Disk;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Member;
import whitewater.Save;

/**
 * Stands for KafkaRaftLog, and promises no more than that does. Appends and truncations are durable
 * only after a flush, a snapshot is durable once it is frozen, and the high watermark isn't stored.
 *
 * <p>The log begins at offset 0, or at the end of its earliest snapshot. Our disk holds only the
 * latest snapshot, so a restart finds the log cleaned up to there.
 */
final class RecordLog implements Version.Log {
  private final Disk disk;
  private final List<Member> staticVoters; // those of a snapshot that lists none
  private final long keep;
  private final NavigableMap<Long, StoredBatch> batchesByEnd = new TreeMap<>();
  private final NavigableMap<OffsetAndEpoch, Checkpoint> snapshots = new TreeMap<>();
  private final NavigableMap<Integer, Long> epochEnds = new TreeMap<>();
  private final List<Entry> unsaved = new ArrayList<>();
  private OffsetAndEpoch start = new OffsetAndEpoch(0, 0);
  private long highWatermark;

  RecordLog(Host host) {
    disk = host.disk();
    keep = host.start().keep();
    staticVoters =
        Options.hasStaticVoters(host.start())
            ? host.start().voters().stream().map(id -> new Member(id, true)).toList()
            : List.of();
    if (disk.snapshot().isPresent()) {
      remember(Checkpoint.of(disk.snapshot().get()));
      start = snapshots.lastKey();
      highWatermark = start.offset();
    } else if (!Options.hasStaticVoters(host.start())
        && host.start().voters().contains(host.start().id())) {
      Checkpoint.format(host, this::remember);
    }
    // n3 has fetched a snapshot, and crashed before it could empty its log. That log is too short
    // or conflicts with the snapshot, so it is emptied now.
    if (disk.lastIndex() < start.offset()
        || disk.termAt(start.offset()).orElse(0) != start.epoch()) {
      emptyLog();
    }
    StoredBatch.load(disk, start.offset()).forEach(this::add);
  }

  @Override
  public LogAppendInfo appendAsLeader(Records records, int epoch) {
    return appendAsFollower(records, epoch);
  }

  /** Appends batches, but stops at the first one of a later epoch, as the interface demands. */
  @Override
  public LogAppendInfo appendAsFollower(Records records, int epoch) {
    long first = end();
    for (RecordBatch batch : records.batches()) {
      if (batch.partitionLeaderEpoch() > epoch) {
        break;
      }
      require(batch.baseOffset() == end(), "a batch doesn't continue the log");
      add(StoredBatch.copyOf(batch));
      unsaved.addAll(StoredBatch.entriesOf(batch));
    }
    if (end() == first) {
      throw new CorruptRecordException("there is no batch to append");
    }
    return new LogAppendInfo(first, end() - 1);
  }

  @Override
  public void flush(boolean forceFlushActiveSegment) {
    takeUnsaved().sync();
  }

  /** Writes unflushed records in the background, as the operating system would. */
  void writeBehind() {
    if (!unsaved.isEmpty()) {
      takeUnsaved().begin();
    }
  }

  /** Returns whole batches, from the one that holds the offset. The first may exceed the limit. */
  @Override
  public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
    require(start.offset() <= offset && offset <= end(), "a read is outside the log");
    long limit = isolation == Isolation.COMMITTED ? highWatermark : end();
    var data = new ByteArrayOutputStream();
    for (StoredBatch batch : batchesByEnd.tailMap(offset, false).values()) {
      if (batch.endOffset() > limit
          || (data.size() > 0 && batch.data().length > maxBytes - data.size())) {
        break;
      }
      data.writeBytes(batch.data());
    }
    Records records = MemoryRecords.readableRecords(ByteBuffer.wrap(data.toByteArray()));
    return new LogFetchInfo(records, new LogOffsetMetadata(startOfBatchAt(offset)));
  }

  @Override
  public void truncateTo(long offset) {
    require(offset >= highWatermark, "a truncation removes committed records");
    if (offset < end()) {
      disk.save().truncate(startOfBatchAt(offset) + 1).begin();
      batchesByEnd.tailMap(offset, false).clear();
    }
    findEpochEnds(); // this also forgets an epoch in which this server led without writing
  }

  @Override
  public long startOffset() {
    return start.offset();
  }

  @Override
  public LogOffsetMetadata endOffset() {
    return new LogOffsetMetadata(end());
  }

  @Override
  public int lastFetchedEpoch() {
    return epochEnds.isEmpty() ? start.epoch() : epochEnds.lastKey();
  }

  @Override
  public OffsetAndEpoch endOffsetForEpoch(int epoch) {
    var found = epochEnds.floorEntry(epoch);
    return found == null ? start : new OffsetAndEpoch(found.getValue(), found.getKey());
  }

  @Override
  public void initializeLeaderEpoch(int epoch) {
    epochEnds.put(epoch, end());
  }

  @Override
  public LogOffsetMetadata highWatermark() {
    return new LogOffsetMetadata(highWatermark);
  }

  @Override
  public void updateHighWatermark(LogOffsetMetadata wanted) {
    highWatermark = Math.max(start.offset(), Math.min(wanted.offset(), end()));
  }

  @Override
  public TopicPartition topicPartition() {
    return Addresses.PARTITION;
  }

  @Override
  public Uuid topicId() {
    return Uuid.METADATA_TOPIC_ID;
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
    require(id.offset() <= highWatermark, "a snapshot covers uncommitted records");
    return id.offset() <= start.offset() ? Optional.empty() : createNewSnapshotUnchecked(id);
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
    if (snapshots.containsKey(id)) {
      return Optional.empty();
    }
    var file = new Checkpoint.Partial(id, this::remember);
    return Optional.of(new NotifyingRawSnapshotWriter(file, this::onSnapshotFrozen));
  }

  @Override
  public void onSnapshotFrozen(OffsetAndEpoch id) {
    if (id.equals(snapshots.lastKey())) {
      Checkpoint file = snapshots.get(id);
      List<Member> voters = file.voters().isEmpty() ? staticVoters : file.voters();
      disk.save().snapshotBesideLog(file.toSnapshot()).snapshotMembers(voters).sync();
    }
  }

  @Override
  public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
    return Optional.ofNullable(snapshots.get(id));
  }

  @Override
  public Optional<RawSnapshotReader> latestSnapshot() {
    return latestSnapshotId().map(snapshots::get);
  }

  @Override
  public Optional<OffsetAndEpoch> latestSnapshotId() {
    return Optional.ofNullable(snapshots.lastEntry()).map(Map.Entry::getKey);
  }

  @Override
  public Optional<OffsetAndEpoch> earliestSnapshotId() {
    return Optional.ofNullable(snapshots.firstEntry()).map(Map.Entry::getKey);
  }

  @Override
  public boolean truncateToLatestSnapshot() {
    if (snapshots.higherKey(new OffsetAndEpoch(end(), lastFetchedEpoch())) == null) {
      return false;
    }
    batchesByEnd.clear();
    startAt(snapshots.lastKey());
    highWatermark = start.offset();
    emptyLog();
    return true;
  }

  @Override
  public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
    if (id.offset() <= start.offset() || !snapshots.containsKey(id)) {
      return false;
    }
    startAt(id);
    disk.save().compact(id.offset()).begin();
    return true;
  }

  /**
   * Compacts the log up to the latest snapshot that is at least {@code keep} entries older than the
   * newest. This takes the place of Kafka's retention by size and age.
   */
  @Override
  public boolean maybeClean() {
    return snapshots.descendingKeySet().stream()
        .filter(id -> snapshots.lastKey().offset() - id.offset() >= keep)
        .findFirst()
        .map(this::deleteBeforeSnapshot)
        .orElse(false);
  }

  private long end() {
    return disk.lastIndex() + unsaved.size();
  }

  private Save takeUnsaved() {
    Save save = disk.save().append(disk.lastIndex() + 1, unsaved);
    unsaved.clear();
    return save;
  }

  private void add(StoredBatch batch) {
    batchesByEnd.put(batch.endOffset(), batch);
    epochEnds.put(batch.epoch(), batch.endOffset());
  }

  private void remember(Checkpoint snapshot) {
    snapshots.put(snapshot.snapshotId(), snapshot);
  }

  private long startOfBatchAt(long offset) {
    var holder = batchesByEnd.higherEntry(offset);
    return holder == null ? offset : holder.getValue().baseOffset();
  }

  private void startAt(OffsetAndEpoch id) {
    start = id;
    snapshots.headMap(id).clear();
    batchesByEnd.headMap(id.offset(), true).clear();
    findEpochEnds();
  }

  private void findEpochEnds() {
    epochEnds.clear();
    batchesByEnd.forEach((end, batch) -> epochEnds.put(batch.epoch(), end));
  }

  private void emptyLog() {
    disk.save().compact(start.offset()).truncate(start.offset() + 1).begin();
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
