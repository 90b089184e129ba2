package whitewater;

import whitewater.internal.Frame;

/**
 * The change of one server in a planned change of members.
 *
 * @param id the server
 * @param kind what becomes of it
 */
public record Change(int id, Kind kind) {
  /** The ways in which the membership of a server can change. */
  public enum Kind {
    /** The server joins as a learner. */
    ADD_LEARNER,
    /** The server joins as a voter. */
    ADD_VOTER,
    /** The learner becomes a voter. */
    PROMOTE,
    /** The voter becomes a learner. */
    DEMOTE,
    /** The server leaves the cluster. */
    REMOVE
  }

  static Change read(Frame frame) {
    return new Change((int) frame.number(), Kind.values()[(int) frame.number() - 1]);
  }
}
