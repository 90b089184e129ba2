package whitewater;

import whitewater.internal.Frame;

/**
 * A server in a configuration.
 *
 * @param id its number
 * @param isVoter whether it votes; in a joint configuration, whether it is in the old set
 * @param isIncomingVoter whether the configuration is joint, and has it in the new set
 */
public record Member(int id, boolean isVoter, boolean isIncomingVoter) {
  /** Creates a member of a configuration that isn't joint. */
  public Member(int id, boolean isVoter) {
    this(id, isVoter, false);
  }

  static Member read(Frame frame) {
    int id = (int) frame.number();
    long sets = frame.number();
    return new Member(id, (sets & 1) != 0, (sets & 2) != 0);
  }

  void write(Frame frame) {
    frame.put(id).put((isVoter ? 1 : 0) | (isIncomingVoter ? 2 : 0));
  }
}
