package whitewater;

/** A limit of a scenario that a Raft follows. The output names those that it ignores. */
public enum Obeys {
  /** The library limits the entries in one message to {@link Start#batch}. */
  BATCH,
  /** The library limits its unanswered appends per follower to {@link Start#inflight}. */
  INFLIGHT,
  /** The library limits the snapshot bytes in one message to {@link Start#chunk}. */
  CHUNK,
  /** The library keeps {@link Start#keep} entries although a snapshot covers them. */
  KEEP
}
