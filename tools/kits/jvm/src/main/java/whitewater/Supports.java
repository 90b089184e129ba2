package whitewater;

/**
 * A feature of a Raft, or a trait of its design. The header whitewater.h explains each in detail.
 */
public enum Supports {
  /**
   * The library implements {@link Server#read}. Otherwise, reads go through the log as commands.
   */
  READS(0),
  /** The library switches pre-vote on or off as {@link Start#preVote} says. */
  PRE_VOTE(1),
  /** The library switches check-quorum on or off as {@link Start#checkQuorum} says. */
  CHECK_QUORUM(2),
  /** The library implements {@link Server#changeMembers}, and reports {@link Status#members}. */
  MEMBERSHIP(3),
  /** The library has members that don't vote. */
  LEARNERS(4),
  /** The library implements {@link Server#snapshotTaken}, and calls {@link Host#restore}. */
  SNAPSHOTS(5),
  /** The library implements {@link Server#transferLeadership}. */
  TRANSFER(6),
  /** The library can change several members at once. */
  JOINT_CONSENSUS(7),
  /** The library obeys {@link Start#leaseReads}, and reports {@link Status#leaseEnd}. */
  LEASES(8),
  /** A configuration takes effect only when it is applied. */
  APPLIES_MEMBERS(9),
  /** The library's pre-vote can't be switched off. */
  ALWAYS_PRE_VOTE(10),
  /** The library has no pre-vote. */
  NEVER_PRE_VOTE(11),
  /** The library's check-quorum can't be switched off. */
  ALWAYS_CHECK_QUORUM(12),
  /** The library has no check-quorum. */
  NEVER_CHECK_QUORUM(13),
  /** Followers and learners serve reads, too. */
  FOLLOWER_READS(15),
  /** The library lets committed entries wait for {@link Host#applyDelay}, and goes on meanwhile. */
  LATE_APPLYING(16),
  /** The library implements {@link Server#changeStep} in place of {@link Server#changeMembers}. */
  PLANNED_CHANGES(17),
  /** A restarted leader may go on leading its term. */
  RESUMES_TERM(18),
  /** A term is a pair of a round and a candidate. Pass it as 64 * round + candidate. */
  PAIRED_TERMS(19),
  /** Some voters never win an election while others are running. */
  PRIORITIES(20),
  /** A server becomes a candidate only if its own log says that it is a voter. */
  LEARNERS_NEVER_STAND(21),
  /** The library implements {@link Server#shutDown}. */
  SHUTDOWN(23),
  /** The library has its own state machine, and implements {@link Server#request}. */
  OWN_STATE(24),
  /** The library's servers first have to join each other, and then call {@link Host#formed}. */
  FORMS_CLUSTER(27),
  /** The library marks messages with {@link Message#retransmission}. */
  RETRANSMITS(28),
  /** A leader also limits the bytes in flight to a follower. */
  LIMITS_BYTES(29),
  /** A server retries within 25 election timeouts, so stalls are found sooner. */
  RETRIES_SOON(30);

  final long flag;

  Supports(int bit) {
    flag = 1L << bit;
  }
}
