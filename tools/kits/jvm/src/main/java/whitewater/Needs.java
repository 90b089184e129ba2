package whitewater;

/** An assumption of a Raft, which Whitewater respects. */
public enum Needs {
  /** Messages arrive in order and at most once, as with TCP. They can still be lost. */
  ORDERED_LINKS,
  /** Every save blocks. */
  BLOCKING_WRITES,
  /** A server that was removed is never added again. */
  NEW_IDS,
  /** A voter never becomes a learner. */
  NO_DEMOTION,
  /** No configuration has only one voter. */
  TWO_VOTERS,
  /**
   * The saves of an event take effect before its other actions. This hides bugs such as a vote that
   * is sent before it is saved.
   */
  SAVES_FIRST,
  /** A leader that is no longer a voter is asked to transfer its leadership. */
  RETIREMENT,
  /** Each start gets its own JVM, so servers share no static fields. This is very slow. */
  NEW_PROCESS,
  /** No configuration has only one or two voters. */
  THREE_VOTERS,
  /** Each event has a later time than the one before, and no clock freezes. */
  DISTINCT_TIMES,
  /** All saves become durable in order, because the library has one write-ahead log. */
  ONE_LOG
}
