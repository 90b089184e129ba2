package whitewater;

import java.io.Serializable;
import whitewater.internal.Frame;

/**
 * A client's request to a server with {@link Supports#OWN_STATE}.
 *
 * @param kind the operation
 * @param key the key to read or write
 * @param value the value to write
 * @param expected the value that {@link Kind#CAS} must find
 */
public record Request(Kind kind, byte[] key, byte[] value, byte[] expected)
    implements Serializable {
  /** An operation on one key. */
  public enum Kind {
    /** Reads the value. */
    GET,
    /** Replaces the value. */
    PUT,
    /** Removes the key. */
    DELETE,
    /** Adds to the value, which is empty if the key is missing. */
    APPEND,
    /** Replaces the value if the key exists, and has the expected one. */
    CAS
  }

  /** How a request has ended. */
  public enum Outcome {
    /** A get has found a value, or a write has taken effect. */
    DONE,
    /** A get has found no such key, or a cas hasn't found the expected value. */
    NO_MATCH,
    /** The request may have taken effect, or may still, as after a timeout. */
    UNKNOWN
  }

  static Request read(Frame frame) {
    Kind kind = Kind.values()[Long.numberOfTrailingZeros(frame.number())];
    return new Request(kind, frame.bytes(), frame.bytes(), frame.bytes());
  }
}
