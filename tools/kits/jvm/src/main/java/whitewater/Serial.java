package whitewater;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;

/**
 * Java's serialization, for a library whose messages have no encoding of their own. It is slow. A
 * value that can't be encoded or decoded counts as a mistake in the adapter.
 *
 * <pre>{@code
 * Rpc copy = Serial.decode(Serial.encode(rpc), Rpc.class);
 * }</pre>
 */
public final class Serial {
  private Serial() {}

  /** Returns the bytes of a value, all of whose parts must be serializable. */
  public static byte[] encode(Serializable value) {
    var bytes = new ByteArrayOutputStream();
    try (var stream = new ObjectOutputStream(bytes)) {
      stream.writeObject(value);
    } catch (IOException failure) {
      throw Guard.misused("can't encode a value", failure.toString());
    }
    return bytes.toByteArray();
  }

  /** Returns a copy of the value that {@link #encode} got. */
  public static <T> T decode(byte[] data, Class<T> type) {
    try (var stream = new ObjectInputStream(new ByteArrayInputStream(data))) {
      return type.cast(stream.readObject());
    } catch (IOException | ClassNotFoundException failure) {
      throw Guard.misused("can't decode a " + type.getSimpleName(), failure.toString());
    }
  }
}
