package kraft;

import java.lang.reflect.Constructor;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import whitewater.Host;
import whitewater.Start;

/** Configures a client. Time is scaled, so its timeouts keep the defaults of production. */
final class Setup {
  /**
   * A pool of small buffers. The client asks for 8 MiB per batch, but enlarges a smaller buffer.
   */
  private static final class SmallBuffers implements MemoryPool {
    @Override
    public ByteBuffer tryAllocate(int size) {
      return ByteBuffer.allocate(Math.min(size, 512));
    }

    @Override
    public void release(ByteBuffer buffer) {}

    @Override
    public long size() {
      return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
      return false;
    }
  }

  private Setup() {}

  /** Returns a client that has loaded the disk. */
  @SuppressWarnings("unchecked")
  static KafkaRaftClient<byte[]> newClient(Host host, Channel channel, Driver driver, RecordLog log)
      throws ReflectiveOperationException {
    Start start = host.start();
    var time = new HostTime(host);
    int fetchMaxWaitMs = (int) start.heartbeatInterval().toMillis();
    boolean canBecomeVoter = true;
    var client =
        (KafkaRaftClient<byte[]>)
            fullConstructor()
                .newInstance(
                    OptionalInt.of(start.id()),
                    Addresses.directory(start.id()),
                    new Commands(),
                    channel,
                    driver,
                    log,
                    new SmallBuffers(),
                    time,
                    time,
                    fetchMaxWaitMs,
                    canBecomeVoter,
                    Addresses.CLUSTER_ID,
                    Addresses.bootstrapServers(start),
                    Addresses.listeners(start),
                    Addresses.VERSIONS,
                    new LogContext(),
                    host.random(),
                    config(start));
    Map<Integer, InetSocketAddress> staticVoters = new TreeMap<>();
    if (Options.hasStaticVoters(start)) {
      start.voters().forEach(id -> staticVoters.put(id, Addresses.address(id)));
    }
    client.initialize(staticVoters, new ElectionStore(host), new Metrics(time), ignored -> {});
    return client;
  }

  /** Returns the hidden constructor that takes a queue. The public one creates a blocking queue. */
  private static Constructor<?> fullConstructor() {
    Constructor<?> full =
        Stream.of(KafkaRaftClient.class.getDeclaredConstructors())
            .max(Comparator.comparingInt(Constructor::getParameterCount))
            .orElseThrow();
    full.setAccessible(true);
    return full;
  }

  private static QuorumConfig config(Start start) {
    Map<String, String> values = new TreeMap<>(Version.settings(start));
    values.put(QuorumConfig.QUORUM_LINGER_MS_CONFIG, start.option("linger-ms"));
    return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false));
  }
}
