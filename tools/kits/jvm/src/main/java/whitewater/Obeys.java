package whitewater;

/** A limit of a scenario that a Raft follows. The output names those that it ignores. */
public enum Obeys {
  /** The library follows {@link Start#batch}. */
  BATCH,
  /** The library follows {@link Start#inflight}. */
  INFLIGHT,
  /** The library follows {@link Start#chunk}. */
  CHUNK,
  /** The library follows {@link Start#keep}. */
  KEEP
}
