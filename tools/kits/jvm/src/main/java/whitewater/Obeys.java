package whitewater;

/** A limit of a scenario that a Raft follows. The output names those that it ignores. */
public enum Obeys {
  /** It follows {@link Start#batch}. */
  BATCH,
  /** It follows {@link Start#inflight}. */
  INFLIGHT,
  /** It follows {@link Start#chunk}. */
  CHUNK,
  /** It follows {@link Start#keep}. */
  KEEP
}
