package kraft;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/** How Kafka 4.0 to 4.3 pass messages. Each request holds the future of its own response. */
final class Messaging {
  // whitewater-jvm reads this line, and changes the name in a copy of the other files.
  // rename: utils.internals.LogContext utils.LogContext

  interface Network extends NetworkChannel {
    void call(RaftRequest.Outbound request, CompletableFuture<RaftResponse.Inbound> response);

    @Override
    default void close() {}

    @Override
    default void send(RaftRequest.Outbound request) {
      call(request, request.completion);
    }
  }

  record Queued(RaftMessage message) {}

  interface Inbox extends RaftMessageQueue {
    void put(Queued entry);

    Optional<Queued> take(long timeoutMs);

    @Override
    default void add(RaftMessage message) {
      put(new Queued(message));
    }

    @Override
    default RaftMessage poll(long timeoutMs) {
      return take(timeoutMs).map(Queued::message).orElse(null);
    }
  }

  private Messaging() {}

  static CompletionStage<RaftResponse.Outbound> handle(
      KafkaRaftClient<?> client, RaftRequest.Inbound request) {
    client.handle(request);
    return request.completion;
  }
}
