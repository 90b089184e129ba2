package kraft;

import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.server.common.serialization.RecordSerde;

/** Stores bytes as a record. Unlike IdentitySerde, it copies, because readers reuse a buffer. */
final class Commands implements RecordSerde<byte[]> {
  @Override
  public int recordSize(byte[] command, ObjectSerializationCache cache) {
    return command.length;
  }

  @Override
  public void write(byte[] command, ObjectSerializationCache cache, Writable output) {
    output.writeByteArray(command);
  }

  @Override
  public byte[] read(Readable input, int size) {
    return input.readArray(size);
  }
}
