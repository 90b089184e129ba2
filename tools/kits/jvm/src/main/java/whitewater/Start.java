package whitewater;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings with which a server starts. Use those that your library has.
 *
 * @param id the server's number, which never changes
 * @param incarnation 1 for its first start, and one more after each crash
 * @param members the first configuration, which lacks a server that joins later
 * @param preVote whether to use pre-vote
 * @param checkQuorum whether a leader steps down when it hears from no quorum
 * @param electionTimeoutMin the shortest election timeout
 * @param electionTimeoutMax the longest one, unless the library derives that itself
 * @param heartbeatInterval the time between two heartbeats
 * @param snapshotEvery the entries between two snapshots, if the library counts them; 0: none
 * @param keep how many entries to keep although a snapshot covers them
 * @param leaseReads whether to serve reads with a lease
 * @param driftBoundPpm how much the rates of two clocks may differ
 * @param batch the most entries in one message
 * @param inflight the most messages with entries that a follower hasn't answered
 * @param chunk the most bytes of a snapshot in one message
 * @param options the value of each {@link Raft#option}
 * @param isRecorded whether anybody reads {@link Host#log}
 */
public record Start(
    int id,
    long incarnation,
    List<Member> members,
    boolean preVote,
    boolean checkQuorum,
    Duration electionTimeoutMin,
    Duration electionTimeoutMax,
    Duration heartbeatInterval,
    long snapshotEvery,
    long keep,
    boolean leaseReads,
    long driftBoundPpm,
    long batch,
    long inflight,
    long chunk,
    Map<String, String> options,
    boolean isRecorded) {

  /** Returns the voters of the first configuration. */
  public List<Integer> voters() {
    return members.stream().filter(Member::isVoter).map(Member::id).toList();
  }

  /** Returns the members of the first configuration, except for this server. */
  public List<Integer> peers() {
    return members.stream().map(Member::id).filter(member -> member != id).toList();
  }

  /** Returns the value of an option that {@link Raft#option} has declared. */
  public String option(String name) {
    if (!options.containsKey(name)) {
      throw Guard.misused("reads the option '" + name + "'", "declare it with Raft.option");
    }
    return options.get(name);
  }
}
