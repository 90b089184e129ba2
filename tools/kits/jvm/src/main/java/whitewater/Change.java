package whitewater;

import whitewater.internal.Frame;

/**
 * A part of a step towards other members.
 *
 * @param id the server
 * @param kind what becomes of it
 */
public record Change(int id, Kind kind) {
  /** What becomes of a server. */
  public enum Kind {
    /** It joins without a vote. */
    ADD_LEARNER,
    /** It joins with a vote. */
    ADD_VOTER,
    /** It gets a vote. */
    PROMOTE,
    /** It loses its vote. */
    DEMOTE,
    /** It leaves. */
    REMOVE
  }

  static Change read(Frame frame) {
    return new Change((int) frame.number(), Kind.values()[(int) frame.number() - 1]);
  }
}
