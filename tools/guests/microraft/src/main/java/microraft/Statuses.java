package microraft;

import io.microraft.impl.state.CandidateState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.report.RaftGroupMembers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import whitewater.Member;
import whitewater.Role;
import whitewater.Status;

/** Reads a node's status from its inner state, because its reports come only from a later task. */
final class Statuses {
  private static final VarHandle VOTERS = votersOfCandidate();

  private final RaftState state;
  private RaftGroupMembers cachedGroup;
  private List<Member> members;

  Statuses(RaftState state) {
    this.state = state;
  }

  Status current() {
    Status status =
        new Status(role(), state.term())
            .leader(Endpoint.idOf(state.leader()))
            .commitIndex(state.commitIndex())
            .appliedIndex(state.lastApplied())
            .members(members(), state.effectiveGroupMembers().getLogIndex());
    if (state.leaderState() != null) {
      status.matchIndex(matches(state.leaderState()));
    }
    if (state.candidateState() != null) {
      Set<?> voters = (Set<?>) VOTERS.get(state.candidateState());
      status.votesReceived(voters.stream().map(voter -> ((Endpoint) voter).id()).toList());
    }
    return status;
  }

  private Role role() {
    return switch (state.role()) {
      case LEADER -> Role.LEADER;
      case CANDIDATE -> Role.CANDIDATE;
      case LEARNER -> Role.LEARNER;
      case FOLLOWER -> state.preCandidateState() == null ? Role.FOLLOWER : Role.PRE_CANDIDATE;
    };
  }

  private List<Member> members() {
    if (cachedGroup != state.effectiveGroupMembers()) {
      cachedGroup = state.effectiveGroupMembers();
      members =
          cachedGroup.getMembers().stream()
              .map(server -> new Member(Endpoint.idOf(server), state.isVotingMember(server)))
              .collect(Collectors.toUnmodifiableList());
    }
    return members;
  }

  private Map<Integer, Long> matches(LeaderState leader) {
    Map<Integer, Long> matches = new HashMap<>();
    matches.put(Endpoint.idOf(state.localEndpoint()), leader.flushedLogIndex());
    leader
        .getFollowerStates()
        .forEach((server, follower) -> matches.put(Endpoint.idOf(server), follower.matchIndex()));
    return matches;
  }

  private static VarHandle votersOfCandidate() {
    try {
      return MethodHandles.privateLookupIn(CandidateState.class, MethodHandles.lookup())
          .findVarHandle(CandidateState.class, "voters", Set.class);
    } catch (ReflectiveOperationException missing) {
      throw new NoSuchFieldError(missing.getMessage());
    }
  }
}
