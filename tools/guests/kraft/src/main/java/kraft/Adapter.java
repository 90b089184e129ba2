package kraft;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import whitewater.Change;
import whitewater.Host;
import whitewater.Message;
import whitewater.Obeys;
import whitewater.Raft;
import whitewater.Server;
import whitewater.Status;
import whitewater.Supports;

/**
 * Runs Kafka's KRaft as a controller does, with the real KafkaRaftClient.
 *
 * <p>Kafka's offsets begin at 0, so the record at offset 6 is our entry 7. An end offset and a high
 * watermark point behind a record, so they equal its index. An epoch is a term.
 */
public final class Adapter implements Server {
  private static final int SHUTDOWN_TIMEOUT_MS = 5000; // as in KafkaRaftClientDriver

  private final Host host;
  private final Channel channel;
  private final RecordLog log;
  private final Driver driver;
  private final KafkaRaftClient<byte[]> client;
  private final Controller controller;
  private final Operator operator;
  private final Inspector inspector;

  private Adapter(Host host) throws ReflectiveOperationException {
    this.host = host;
    channel = new Channel(host);
    log = new RecordLog(host);
    driver = new Driver(host, channel);
    client = Setup.newClient(host, channel, driver, log);
    controller = new Controller(host, client);
    operator = new Operator(host, client);
    inspector = new Inspector(host, client, controller);
    client.register(controller);
  }

  /** Describes KRaft to Whitewater, and runs its servers. */
  public static void main(String[] arguments) {
    Raft raft =
        Raft.named("kraft", System.getProperty("whitewater.library.version", "unknown"))
            .supports(Supports.ALWAYS_PRE_VOTE, Supports.ALWAYS_CHECK_QUORUM)
            .supports(Supports.MEMBERSHIP, Supports.PLANNED_CHANGES, Supports.LEARNERS_NEVER_STAND)
            .supports(Supports.SNAPSHOTS, Supports.LATE_APPLYING, Supports.SHUTDOWN)
            .obeys(Obeys.KEEP)
            .fixedElectionTimeout(
                Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_ELECTION_TIMEOUT_MS))
            .handles(Channel::isFromEncoding)
            .operations("resign", "upgrade", "describe");
    Version.withOptions(Options.addedTo(raft)).serve(Adapter::new);
  }

  @Override
  public void idle() {
    driver.pollUntilAsleep(
        client,
        () -> {
          log.writeBehind();
          inspector.reportNews();
        });
    log.writeBehind();
    if (!client.isRunning()) {
      client.close();
      host.leave();
    }
  }

  @Override
  public Status status() {
    return inspector.status();
  }

  @Override
  public void receiveCall(int from, byte[] data, Consumer<Message> reply) {
    channel.serve(data, client, reply);
  }

  @Override
  public void propose(long id, byte[] command) {
    controller.propose(id, command);
  }

  @Override
  public void changeStep(List<Change> changes, boolean isJoint) {
    operator.change(changes.get(0));
  }

  @Override
  public void snapshotTaken(long index, byte[] state) {
    controller.takeSnapshot();
    log.maybeClean(); // the client does so only once a minute, which few runs would reach
  }

  @Override
  public void shutDown() {
    client.shutdown(SHUTDOWN_TIMEOUT_MS);
  }

  @Override
  public void operate(String name, long random) {
    switch (name) {
      case "resign" -> controller.resign();
      case "upgrade" -> operator.upgrade();
      default -> operator.describe();
    }
  }
}
