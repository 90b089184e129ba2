package kraft;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import whitewater.Host;
import whitewater.Member;
import whitewater.Snapshot;

/** The file of a snapshot, in Kafka's format. Its only record of data is Whitewater's state. */
record Checkpoint(OffsetAndEpoch snapshotId, byte[] data) implements RawSnapshotReader {
  /** A file that is being written or fetched. Kafka deletes those at a restart. */
  static final class Partial implements RawSnapshotWriter {
    private final OffsetAndEpoch id;
    private final Consumer<Checkpoint> whenFrozen;
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private boolean isFrozen;

    Partial(OffsetAndEpoch id, Consumer<Checkpoint> whenFrozen) {
      this.id = id;
      this.whenFrozen = whenFrozen;
    }

    @Override
    public OffsetAndEpoch snapshotId() {
      return id;
    }

    @Override
    public long sizeInBytes() {
      return data.size();
    }

    @Override
    public void append(MemoryRecords records) {
      data.writeBytes(Utils.toArray(records.buffer()));
    }

    @Override
    public void append(UnalignedMemoryRecords records) {
      data.writeBytes(Utils.toArray(records.buffer()));
    }

    @Override
    public boolean isFrozen() {
      return isFrozen;
    }

    @Override
    public void freeze() {
      isFrozen = true;
      whenFrozen.accept(new Checkpoint(id, data.toByteArray()));
    }

    @Override
    public void close() {}
  }

  static Checkpoint of(Snapshot saved) {
    return new Checkpoint(new OffsetAndEpoch(saved.index(), (int) saved.term()), saved.metadata());
  }

  /** Writes the first voters, as {@code kafka-storage format --initial-controllers} does. */
  static void format(Host host, Consumer<Checkpoint> whenFrozen) {
    new RecordsSnapshotWriter.Builder()
        .setTime(new HostTime(host))
        .setRawSnapshotWriter(new Partial(Snapshots.BOOTSTRAP_SNAPSHOT_ID, whenFrozen))
        .setVoterSet(Optional.of(Addresses.firstVoters(host.start())))
        .build(new Commands())
        .freeze();
  }

  Snapshot toSnapshot() {
    var state = new ByteArrayOutputStream();
    for (RecordBatch batch : records().batches()) {
      if (!batch.isControlBatch()) {
        batch.forEach(record -> state.writeBytes(Utils.toArray(record.value())));
      }
    }
    return new Snapshot(snapshotId.offset(), snapshotId.epoch(), state.toByteArray(), data);
  }

  /** Returns the voters that Kafka has written into the file. Static voters aren't in it. */
  List<Member> voters() {
    for (RecordBatch batch : records().batches()) {
      for (var record : batch) {
        if (batch.isControlBatch()
            && ControlRecordType.parse(record.key()) == ControlRecordType.KRAFT_VOTERS) {
          return ControlRecordUtils.deserializeVotersRecord(record.value()).voters().stream()
              .map(voter -> new Member(voter.voterId(), true))
              .toList();
        }
      }
    }
    return List.of();
  }

  @Override
  public long sizeInBytes() {
    return data.length;
  }

  @Override
  public UnalignedRecords slice(long position, int size) {
    int length = (int) Math.min(size, data.length - position);
    return new UnalignedMemoryRecords(ByteBuffer.wrap(data).slice((int) position, length));
  }

  @Override
  public Records records() {
    return MemoryRecords.readableRecords(ByteBuffer.wrap(data));
  }
}
