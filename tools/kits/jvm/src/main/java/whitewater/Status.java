package whitewater;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import whitewater.internal.Frame;
import whitewater.internal.SimulatedClock;

/**
 * The state of a server. A check that lacks its input is skipped, and the output says so.
 *
 * <pre>{@code
 * new Status(Role.FOLLOWER, term).leader(leader).commitIndex(commit).appliedIndex(applied)
 * }</pre>
 */
public final class Status {
  private final Role role;
  private final long term;
  private long leader;
  private long commitIndex;
  private long appliedIndex;
  private Map<Integer, Long> matchIndex;
  private Collection<Integer> votesReceived;
  private List<Member> members = List.of();
  private long membersIndex;
  private Instant leaseEnd;

  /** Creates a status with its two required parts. */
  public Status(Role role, long term) {
    this.role = role;
    this.term = Guard.nonNegative(term, "a term");
  }

  /** Sets the leader that the server knows, or 0. */
  public Status leader(int id) {
    leader = Guard.nonNegative(id, "the leader");
    return this;
  }

  /** Sets the commit index, exactly as the library has it. */
  public Status commitIndex(long index) {
    commitIndex = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets the last entry that was applied, whether or not it is a command. */
  public Status appliedIndex(long index) {
    appliedIndex = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets how far a leader thinks that each member's log matches. Include the leader itself. */
  public Status matchIndex(Map<Integer, Long> byServer) {
    matchIndex = byServer;
    return this;
  }

  /** Sets the servers whose votes a candidate has counted. */
  public Status votesReceived(Collection<Integer> servers) {
    votesReceived = servers;
    return this;
  }

  /** Sets the configuration in use, and the index of its entry. With 0, Whitewater infers that. */
  public Status members(List<Member> members, long index) {
    this.members = List.copyOf(members);
    membersIndex = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets the time on {@link Host#clock} until which a leader serves reads without asking. */
  public Status leaseEnd(Instant end) {
    leaseEnd = end;
    return this;
  }

  /** Returns true if the role, term, commit index, or members differ. The checks must see that. */
  boolean hasChangedSince(Status earlier) {
    return earlier == null
        || role != earlier.role
        || term != earlier.term
        || commitIndex != earlier.commitIndex
        || !members.equals(earlier.members);
  }

  Frame write(Frame frame, List<Member> initial, SimulatedClock clock, long nextTick) {
    frame.put(role.ordinal() + 1).put(leader).put(term);
    frame.put(commitIndex).put(appliedIndex).put(nextTick);
    List<Member> inUse = members.isEmpty() ? initial : members;
    List<Member> matched = matchIndex == null ? List.of() : inUse;
    frame.put(matched.size());
    matched.forEach(member -> frame.put(matchIndex.getOrDefault(member.id(), 0L)));
    List<Member> asked = votesReceived == null ? List.of() : inUse;
    frame.put(asked.size());
    asked.forEach(member -> frame.put(votesReceived.contains(member.id())));
    frame.put(members.size());
    members.forEach(member -> member.write(frame));
    return frame.put(leaseEnd == null ? 0 : clock.readingAt(leaseEnd)).put(membersIndex);
  }
}
