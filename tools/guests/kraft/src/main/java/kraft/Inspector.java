package kraft;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import whitewater.Host;
import whitewater.Member;
import whitewater.Role;
import whitewater.Status;

/** Reads the status from two private fields of the client, and changes nothing. */
final class Inspector {
  private final Host host;
  private final Controller controller;
  private final QuorumState quorum;
  private final KRaftControlRecordStateMachine partition;
  private Summary reported;
  private long highWatermark;

  /** The parts of a status whose changes are reported at once, before Kafka's next step. */
  private record Summary(Role role, int epoch, long highWatermark, VoterSet voters) {}

  Inspector(Host host, KafkaRaftClient<?> client, Controller controller)
      throws ReflectiveOperationException {
    this.host = host;
    this.controller = controller;
    quorum = (QuorumState) field(client, "quorum");
    partition = (KRaftControlRecordStateMachine) field(client, "partitionState");
  }

  void reportNews() {
    var summary = new Summary(role(), quorum.epoch(), highWatermark(), partition.lastVoterSet());
    if (!summary.equals(reported)) {
      reported = summary;
      host.report(status());
    }
  }

  Status status() {
    VoterSet voters = partition.lastVoterSet();
    List<Member> members = new ArrayList<>();
    for (int id : voters.voterIds()) {
      members.add(new Member(id, true));
    }
    Status status =
        new Status(role(), quorum.epoch())
            .leader(quorum.isFollower() || quorum.isLeader() ? quorum.leaderIdOrSentinel() : 0)
            .commitIndex(highWatermark())
            .appliedIndex(controller.appliedIndex())
            .members(members, partition.lastVoterSetOffset().orElse(-1) + 1);
    if (quorum.isCandidate()) {
      status.votesReceived(quorum.candidateStateOrThrow().epochElection().grantingVoters());
    }
    quorum.maybeLeaderState().ifPresent(leader -> status.matchIndex(matches(leader, voters)));
    return status;
  }

  /**
   * Returns the last high watermark that the client had. n1 has 7 as a follower, and then wins. It
   * has none until it commits a record of its own epoch, so this still returns 7. If its next one
   * is 5, the checks see that.
   */
  private long highWatermark() {
    quorum.highWatermark().ifPresent(position -> highWatermark = position.offset());
    return highWatermark;
  }

  /**
   * Returns the role. A voter without a leader counts as a follower, and so does a leader that has
   * resigned.
   */
  private Role role() {
    if (quorum.isLeader()) {
      return Role.LEADER;
    }
    if (quorum.isNomineeState()) {
      return quorum.isCandidate() ? Role.CANDIDATE : Role.PRE_CANDIDATE;
    }
    return quorum.isVoter() ? Role.FOLLOWER : Role.LEARNER;
  }

  private static Map<Integer, Long> matches(LeaderState<?> leader, VoterSet voters) {
    Map<Integer, Long> matches = new HashMap<>();
    for (int id : voters.voterIds()) {
      var end =
          leader.getReplicaState(Addresses.key(id)).flatMap(LeaderState.ReplicaState::endOffset);
      matches.put(id, end.map(LogOffsetMetadata::offset).orElse(0L));
    }
    return matches;
  }

  private static Object field(KafkaRaftClient<?> client, String name)
      throws ReflectiveOperationException {
    Field field = KafkaRaftClient.class.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(client);
  }
}
