package kraft;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import whitewater.Disk;
import whitewater.Entry;

/**
 * A batch of Kafka's records, and its form on our disk. Each record is an entry. Its tag has the
 * type of a control record, and marks the end of the batch. Timestamps are lost at a restart.
 */
record StoredBatch(long baseOffset, long endOffset, int epoch, byte[] data) {
  private static final int ENDS_BATCH = 1 << Short.SIZE;

  static StoredBatch copyOf(RecordBatch batch) {
    ByteBuffer data = ByteBuffer.allocate(batch.sizeInBytes());
    batch.writeTo(data);
    return new StoredBatch(
        batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), data.array());
  }

  static List<Entry> entriesOf(RecordBatch batch) {
    List<Entry> entries = new ArrayList<>();
    for (var record : batch) {
      Entry.Kind kind = Entry.Kind.COMMAND;
      int tag = record.offset() == batch.lastOffset() ? ENDS_BATCH : 0;
      if (batch.isControlBatch()) {
        ControlRecordType type = ControlRecordType.parse(record.key());
        kind = type == ControlRecordType.KRAFT_VOTERS ? Entry.Kind.CONFIGURATION : Entry.Kind.NOOP;
        tag |= type.type();
      }
      entries.add(
          new Entry(batch.partitionLeaderEpoch(), kind, tag, Utils.toArray(record.value())));
    }
    return entries;
  }

  /** Returns the batches that the disk holds from this offset on. */
  static List<StoredBatch> load(Disk disk, long offset) {
    List<StoredBatch> batches = new ArrayList<>();
    long base = offset;
    for (long index = offset + 1; index <= disk.lastIndex(); index++) {
      if ((disk.entry(index).orElseThrow().tag() & ENDS_BATCH) != 0) {
        batches.add(build(base, disk.entries(base + 1, index + 1)));
        base = index;
      }
    }
    return batches;
  }

  private static StoredBatch build(long baseOffset, List<Entry> entries) {
    boolean isControl = entries.get(0).kind() != Entry.Kind.COMMAND;
    boolean isTransactional = false;
    MemoryRecordsBuilder builder =
        MemoryRecords.builder(
            ByteBuffer.allocate(256),
            RecordBatch.CURRENT_MAGIC_VALUE,
            Compression.NONE,
            TimestampType.CREATE_TIME,
            baseOffset,
            RecordBatch.NO_TIMESTAMP,
            RecordBatch.NO_PRODUCER_ID,
            RecordBatch.NO_PRODUCER_EPOCH,
            RecordBatch.NO_SEQUENCE,
            isTransactional,
            isControl,
            (int) entries.get(0).term());
    for (Entry entry : entries) {
      ByteBuffer value = ByteBuffer.wrap(entry.data());
      if (isControl) {
        builder.appendControlRecord(0, ControlRecordType.fromTypeId((short) entry.tag()), value);
      } else {
        builder.append(0, null, value);
      }
    }
    return copyOf(builder.build().firstBatch());
  }
}
