// This test shows that MicroRaft can lose an acknowledged write after a leader removes itself.
// While its removal is uncommitted, that server counts its own vote, although it is no voter.
//
// All settings are the defaults. One thread runs all servers on a simulated clock, so the test
// doesn't depend on the speed of the machine. Run it with `mvn test`.

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class LostWriteTest {
  private final Scheduler scheduler = new Scheduler();
  private final List<RaftNode> nodes = new ArrayList<>();
  private BiPredicate<RaftMessage, RaftNode> arrives = (message, to) -> true;

  @Test
  void acknowledgedWriteSurvivesRemovalOfLeader() {
    startCluster(List.of(new Endpoint(0), new Endpoint(1), new Endpoint(2), new Endpoint(3)));
    RaftNode removed = awaitLeader(nodes);
    List<RaftNode> voters = without(removed, nodes);
    runForSeconds(60); // the followers catch up

    // The leader removes itself. The three others get that entry, but their replies are lost.
    arrives = (message, to) -> to != removed;
    removed.changeMembership(removed.getLocalEndpoint(), MembershipChangeMode.REMOVE_MEMBER, 0);
    runUntil(
        "all have the removal",
        () -> nodes.stream().allMatch(n -> n.getEffectiveMembers().getMembers().size() == 3));

    // Two of the three voters elect a leader, whose first entries are lost. The third only listens.
    RaftNode lacksWrite = voters.get(0);
    List<RaftNode> pair = without(lacksWrite, voters);
    arrives =
        (message, to) ->
            pair.contains(nodeAt(message.getSender()))
                && to != removed
                && !(message instanceof AppendEntriesRequest);
    RaftNode leader = awaitLeader(pair);
    RaftNode hasWrite = without(leader, pair).get(0);

    // The two commit a write. Their leader acknowledges it, and is never heard again.
    connectOnly(pair);
    write(leader, "first");

    // The removed server reaches only one of the three voters, so it must not win an election.
    connectOnly(List.of(removed, lacksWrite));
    runForSeconds(60);

    // Two voters are a majority. A second write shows what precedes it in the log.
    connectOnly(List.of(hasWrite, lacksWrite));
    List<String> applied = write(awaitLeader(List.of(hasWrite, lacksWrite)), "second");
    assertTrue(
        applied.contains("first"),
        "lost write: \"first\" was acknowledged, but the next leader applied " + applied);
  }

  private void startCluster(List<RaftEndpoint> members) {
    for (RaftEndpoint member : members) {
      nodes.add(
          RaftNode.newBuilder()
              .setGroupId("group")
              .setLocalEndpoint(member)
              .setInitialGroupMembers(members)
              .setExecutor(scheduler)
              .setClock(scheduler)
              .setRandom(new Random(nodes.size()))
              .setTransport(new Network())
              .setStateMachine(new Writes())
              .build());
    }
    // Servers that start at the same instant also campaign at the same instant, and split the vote.
    for (int i = 0; i < nodes.size(); i++) {
      scheduler.schedule(nodes.get(i)::start, 100L * i, TimeUnit.MILLISECONDS);
    }
  }

  private void connectOnly(List<RaftNode> group) {
    arrives = (message, to) -> group.contains(nodeAt(message.getSender())) && group.contains(to);
  }

  private RaftNode nodeAt(RaftEndpoint endpoint) {
    return nodes.get((int) endpoint.getId());
  }

  private RaftNode awaitLeader(List<RaftNode> group) {
    Predicate<RaftNode> leads = n -> n.getLocalEndpoint().equals(n.getTerm().getLeaderEndpoint());
    runUntil("a leader is elected", () -> group.stream().anyMatch(leads));
    runForSeconds(1);
    return group.stream().filter(leads).findAny().orElseThrow();
  }

  private static List<RaftNode> without(RaftNode node, List<RaftNode> group) {
    return group.stream().filter(other -> other != node).toList();
  }

  /** Waits until the leader acknowledges the write, and returns all that it has applied. */
  private List<String> write(RaftNode leader, String value) {
    var reply = leader.<List<String>>replicate(value);
    runUntil("the leader answers", reply::isDone);
    assertFalse(reply.isCompletedExceptionally(), "setup: the write failed: " + reply);
    return reply.join().getResult();
  }

  private void runForSeconds(int seconds) {
    long end = scheduler.now + 1000L * seconds;
    runUntil("the time has passed", () -> scheduler.now >= end);
  }

  private void runUntil(String goal, BooleanSupplier isReached) {
    for (int tasks = 0; !isReached.getAsBoolean(); tasks++) {
      assertTrue(tasks < 100_000, "setup: waited in vain until " + goal);
      scheduler.runNextTask();
    }
  }

  private record Endpoint(int number) implements RaftEndpoint {
    @Override
    public Integer getId() {
      return number;
    }
  }

  /** Delivers a message after a millisecond, unless its link is cut by then. */
  private final class Network implements Transport {
    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
      Runnable delivery =
          () -> {
            if (arrives.test(message, nodeAt(target))) {
              nodeAt(target).handle(message);
            }
          };
      scheduler.schedule(delivery, 1, TimeUnit.MILLISECONDS);
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }
  }

  /** A state machine that lists its writes. The test is too short for a snapshot. */
  private static final class Writes implements StateMachine {
    private final List<Object> applied = new ArrayList<>();

    @Override
    public Object runOperation(long index, Object operation) {
      if (!operation.equals(getNewTermOperation())) {
        applied.add(operation);
      }
      return List.copyOf(applied);
    }

    @Override
    public Object getNewTermOperation() {
      return "new term";
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      throw new UnsupportedOperationException();
    }
  }

  /** Runs tasks in the order of their times, and moves the clock to each. */
  private static final class Scheduler extends Clock implements RaftNodeExecutor {
    private record Task(long time, long number, Runnable action) {}

    private final PriorityQueue<Task> tasks =
        new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::number));
    private long count;
    private long now = Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();

    void runNextTask() {
      Task task = tasks.remove();
      now = task.time();
      task.action().run();
    }

    @Override
    public void schedule(Runnable action, long delay, TimeUnit unit) {
      tasks.add(new Task(now + unit.toMillis(delay), count++, action));
    }

    @Override
    public void execute(Runnable action) {
      submit(action);
    }

    @Override
    public void submit(Runnable action) {
      schedule(action, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public Instant instant() {
      return Instant.ofEpochMilli(now);
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      throw new UnsupportedOperationException();
    }
  }
}
