package whitewater;

/** A server's role in its term. */
public enum Role {
  /** The server may vote, and follows a leader or waits for one. */
  FOLLOWER,
  /** The server asks whether it could win an election. */
  PRE_CANDIDATE,
  /** The server asks for votes. */
  CANDIDATE,
  /** The server has won its term. */
  LEADER,
  /** The server follows without a vote. */
  LEARNER
}
