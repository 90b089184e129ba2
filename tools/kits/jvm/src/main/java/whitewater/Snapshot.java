package whitewater;

import java.io.Serializable;
import whitewater.internal.Frame;

/**
 * A state of the state machine, which replaces the beginning of the log.
 *
 * @param index the last entry that it covers
 * @param term the term of that entry
 * @param state what {@link Server#snapshotTaken} or {@link Host#state} gave some server
 * @param metadata anything else that the library keeps with it, such as the members
 */
public record Snapshot(long index, long term, byte[] state, byte[] metadata)
    implements Serializable {
  static final Snapshot NONE = new Snapshot(0, 0, new byte[0], new byte[0]);

  static Snapshot read(Frame frame) {
    return new Snapshot(frame.number(), frame.number(), frame.bytes(), frame.bytes());
  }

  void write(Frame frame) {
    frame.put(index).put(term).put(Guard.nonNull(state, "a state"));
    frame.put(Guard.nonNull(metadata, "metadata"));
  }
}
