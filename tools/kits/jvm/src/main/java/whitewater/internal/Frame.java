package whitewater.internal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A frame of the pipe protocol, which is either read or written. Missing fields are 0 or empty. */
public final class Frame {
  private final char letter;
  private ByteBuffer fields;

  /** Begins a frame to write. */
  public Frame(char letter) {
    this(letter, ByteBuffer.allocate(256));
  }

  Frame(char letter, ByteBuffer fields) {
    this.letter = letter;
    this.fields = fields.order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns the kind of the frame. */
  public char letter() {
    return letter;
  }

  /** Reads a number. */
  public long number() {
    return fields.hasRemaining() ? fields.getLong() : 0;
  }

  /** Reads numbers, and drops them. */
  public void skipNumbers(int count) {
    fields.position(Math.min(fields.limit(), fields.position() + count * Long.BYTES));
  }

  /** Reads bytes that hold fields of their own. */
  public Frame nested() {
    int size = (int) number();
    fields.position(fields.position() + size);
    return new Frame(letter, fields.slice(fields.position() - size, size));
  }

  /** Reads all that is left. */
  public byte[] rest() {
    byte[] bytes = new byte[fields.remaining()];
    fields.get(bytes);
    return bytes;
  }

  /** Reads a count, and that many bytes. */
  public byte[] bytes() {
    return nested().rest();
  }

  /** Reads bytes as UTF-8. */
  public String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  /** Reads a count, and that many elements. */
  public <T> List<T> list(Function<Frame, T> readOne) {
    List<T> list = new ArrayList<>();
    for (long left = number(); left > 0; left--) {
      list.add(readOne.apply(this));
    }
    return List.copyOf(list);
  }

  /** Writes a number. */
  public Frame put(long number) {
    fields = withRoom(fields, Long.BYTES).putLong(number);
    return this;
  }

  /** Writes 0 or 1. */
  public Frame put(boolean truth) {
    return put(truth ? 1 : 0);
  }

  /** Writes bytes after their count. */
  public Frame put(byte[] bytes) {
    return put(bytes.length).putRest(bytes);
  }

  /** Writes text as bytes in UTF-8. */
  public Frame put(String text) {
    return put(String.valueOf(text).getBytes(StandardCharsets.UTF_8));
  }

  /** Writes bytes without their count. */
  public Frame putRest(byte[] bytes) {
    fields = withRoom(fields, bytes.length).put(bytes);
    return this;
  }

  /** Returns the buffer, or a larger copy, with this frame added. */
  ByteBuffer appendTo(ByteBuffer buffer) {
    int size = fields.position();
    ByteBuffer whole = withRoom(buffer, Integer.BYTES + 1 + size);
    return whole.putInt(1 + size).put((byte) letter).put(fields.array(), 0, size);
  }

  private static ByteBuffer withRoom(ByteBuffer buffer, int size) {
    if (buffer.remaining() >= size) {
      return buffer;
    }
    return ByteBuffer.allocate(2 * buffer.capacity() + size)
        .order(buffer.order())
        .put(buffer.flip());
  }
}
