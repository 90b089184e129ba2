package whitewater;

import java.io.Serializable;
import java.util.Arrays;
import whitewater.internal.Frame;

/**
 * An entry of the log.
 *
 * @param term the term in which a leader has created it
 * @param kind what the data is
 * @param tag 32 bits for the adapter; for a wrapped command, the size of its header
 * @param data its bytes
 */
public record Entry(long term, Kind kind, int tag, byte[] data) implements Serializable {
  /** The kind of data in an entry. Only commands are applied. */
  public enum Kind {
    /** The data is exactly what was proposed. */
    COMMAND,
    /** The data, if any, is the library's own. */
    NOOP,
    /** The data names members, in any encoding. */
    CONFIGURATION,
    /** The data is a header of the library, followed by what was proposed. */
    WRAPPED_COMMAND
  }

  /** Returns an entry with exactly the proposed bytes. */
  public static Entry command(long term, byte[] command) {
    return new Entry(term, Kind.COMMAND, 0, command);
  }

  /** Returns the proposed bytes of a command, without any header. */
  public byte[] command() {
    return kind == Kind.WRAPPED_COMMAND ? Arrays.copyOfRange(data, tag, data.length) : data;
  }

  /** Returns an entry for a library that stores more with each command, such as a timestamp. */
  public static Entry wrapped(long term, byte[] header, byte[] command) {
    byte[] data = Arrays.copyOf(header, header.length + command.length);
    System.arraycopy(command, 0, data, header.length, command.length);
    return new Entry(term, Kind.WRAPPED_COMMAND, header.length, data);
  }

  /** Returns an empty entry, such as the first one of a leader. */
  public static Entry noop(long term) {
    return new Entry(term, Kind.NOOP, 0, new byte[0]);
  }

  /** Returns an entry that changes the members. */
  public static Entry configuration(long term, byte[] data) {
    return new Entry(term, Kind.CONFIGURATION, 0, data);
  }

  static Entry read(Frame frame) {
    long term = frame.number();
    Kind kind = Kind.values()[(int) frame.number()];
    return new Entry(term, kind, (int) frame.number(), frame.bytes());
  }

  Frame write(Frame frame) {
    return frame
        .put(term)
        .put(kind.ordinal())
        .put(Integer.toUnsignedLong(tag))
        .put(Guard.nonNull(data, "the data of an entry"));
  }
}
