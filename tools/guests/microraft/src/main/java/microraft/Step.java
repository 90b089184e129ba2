package microraft;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.report.RaftGroupMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import whitewater.Member;
import whitewater.Start;

/**
 * A change of one member. The adapter plans these itself, because the library limits the number of
 * learners, and the steps that Whitewater would plan ignore that limit.
 *
 * @param server the member
 * @param mode what becomes of it
 */
record Step(RaftEndpoint server, MembershipChangeMode mode) {
  /**
   * Returns the next change toward the wanted members. Servers join first, and the leader is
   * removed last.
   */
  static Optional<Step> towards(List<Member> wanted, RaftNode leader, Start start) {
    RaftGroupMembers current = leader.getEffectiveMembers();
    int learners = current.getMembers().size() - current.getVotingMembers().size();
    boolean hasRoom = learners < RaftGroupMembers.MAX_LEARNER_COUNT;
    List<RaftEndpoint> unwanted = new ArrayList<>(current.getMembers());
    for (Member member : wanted) {
      var server = new Endpoint(member.id());
      boolean isNew = !unwanted.remove(server);
      if (isNew && hasRoom && (!member.isVoter() || start.option("joins-as").equals("learner"))) {
        return Optional.of(new Step(server, MembershipChangeMode.ADD_LEARNER));
      }
      if (member.isVoter() && !current.getVotingMembers().contains(server)) {
        return Optional.of(new Step(server, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER));
      }
    }
    return unwanted.stream()
        .min(Comparator.comparing(leader.getLocalEndpoint()::equals))
        .map(server -> new Step(server, MembershipChangeMode.REMOVE_MEMBER));
  }
}
