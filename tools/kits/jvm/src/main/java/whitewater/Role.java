package whitewater;

/** What a server does in its term. */
public enum Role {
  /** It may vote, and follows a leader or waits for one. */
  FOLLOWER,
  /** It asks whether it could win an election. */
  PRE_CANDIDATE,
  /** It asks for votes. */
  CANDIDATE,
  /** It has won its term. */
  LEADER,
  /** It follows without a vote. */
  LEARNER
}
