package microraft;

import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftNodeStatus;
import io.microraft.RaftRole;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.exception.RaftException;
import io.microraft.impl.RaftNodeImpl;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import whitewater.Host;
import whitewater.Member;
import whitewater.Needs;
import whitewater.Obeys;
import whitewater.Raft;
import whitewater.Server;
import whitewater.Status;
import whitewater.Supports;

/** Connects one MicroRaft node to Whitewater, as an application would use it. */
public final class Adapter implements Server {
  private static final int MOST_VOTERS = 63;

  private final Host host;
  private final Store store;
  private final RaftNodeImpl node;
  private final Statuses statuses;
  private final Limits limits;

  /** Describes the library, and runs its servers. */
  public static void main(String[] arguments) {
    // The adapter doesn't declare lease reads, because the library says that LEADER_LEASE isn't
    // linearizable.
    Raft raft =
        Raft.named("microraft", System.getProperty("whitewater.library.version", "unknown"))
            .supports(Supports.READS, Supports.SNAPSHOTS, Supports.TRANSFER, Supports.SHUTDOWN)
            .supports(Supports.MEMBERSHIP, Supports.LEARNERS, Supports.LEARNERS_NEVER_STAND)
            .supports(Supports.ALWAYS_PRE_VOTE, Supports.ALWAYS_CHECK_QUORUM)
            .needs(Needs.NEW_IDS, Needs.NO_DEMOTION)
            .obeys(Obeys.BATCH, Obeys.CHUNK)
            .handles(Machine::isInjected);
    // With 4 voters, the library needs 3 to elect, but only 2 to commit. That is safe, because any
    // 3 include one of the 2.
    for (int voters = 4; voters <= MOST_VOTERS; voters += 2) {
      raft.quorum(voters, voters / 2 + 1, voters / 2);
    }
    Options.declare(raft);
    Operations.declare(raft);
    raft.serve(Adapter::new);
  }

  private Adapter(Host host) {
    this.host = host;
    store = new Store(host);
    node =
        (RaftNodeImpl)
            Recovery.builderFor(host)
                .setGroupId(Decoder.GROUP)
                .setConfig(Options.config(host.start()))
                .setStore(store)
                .setTransport(new Sender(host))
                .setStateMachine(new Machine(host, this::reportCommittedChange))
                .setExecutor(new Tasks(host))
                .setClock(host.clock())
                .setRandom(host.random())
                .build();
    statuses = new Statuses(node.state());
    limits = new Limits(host, node);
    node.start();
  }

  @Override
  public Status status() {
    return statuses.current();
  }

  /**
   * Reports a leader's status when it commits a change of members. If n1 commits its own removal,
   * it steps down in the same task, and the checks would never see it commit as leader.
   */
  private void reportCommittedChange() {
    if (node.state().role() == RaftRole.LEADER) {
      host.report(status());
    }
  }

  @Override
  public void shutDown() {
    node.terminate();
  }

  @Override
  public void idle() {
    if (node.getStatus() == RaftNodeStatus.TERMINATED) {
      host.leave();
    } else {
      store.writeBehind();
      limits.checkLog();
    }
  }

  @Override
  public void receive(int from, byte[] data) {
    node.handle(MessageReader.read(from, data));
  }

  @Override
  public void propose(long id, byte[] command) {
    node.replicate(command).exceptionally(failure -> refuseAfter(id, failure));
  }

  /**
   * Begins a read. It is served from the state that its query has seen, because the library itself
   * must wait for the read's index.
   */
  @Override
  public void read(long id) {
    CompletableFuture<Ordered<Long>> query =
        node.query(
            Machine.Marker.QUERY, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
    limits.count(query);
    query
        .thenAccept(seen -> host.serveRead(id, seen.getResult()))
        .exceptionally(wrapper -> refuseAfter(id, wrapper.getCause()));
  }

  /**
   * Refuses a failed request if the exception proves that it had no effect. Otherwise, the client
   * times out.
   */
  private <T> T refuseAfter(long id, Throwable failure) {
    if (failure instanceof NotLeaderException || failure instanceof CannotReplicateException) {
      host.refuse(id, Endpoint.idOf(((RaftException) failure).getLeader()));
    } else {
      host.log("a request has failed: " + failure);
    }
    return null;
  }

  @Override
  public void changeMembers(List<Member> wanted, boolean isJoint) {
    Step.towards(wanted, node, host.start())
        .ifPresent(step ->
            node.changeMembership(
                step.server(), step.mode(), node.getCommittedMembers().getLogIndex()));
  }

  @Override
  public void transferLeadership(int to) {
    node.transferLeadership(new Endpoint(to));
  }

  @Override
  public void snapshotTaken(long index, byte[] state) {
    node.takeSnapshot();
  }

  @Override
  public void operate(String name, long random) {
    new Operations(host, node).begin(name, random);
  }
}
