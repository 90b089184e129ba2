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

/** How Kafka 4.4 passes messages. For an older version, a file in variants/ replaces this. */
final class Messaging {
  interface Network extends NetworkChannel {
    void call(RaftRequest.Outbound request, CompletableFuture<RaftResponse.Inbound> response);

    @Override
    default void close() {}

    @Override
    default CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
      var response = new CompletableFuture<RaftResponse.Inbound>();
      call(request, response);
      return response;
    }
  }

  /** A message in the client's queue, and the response that the client will give. */
  record Queued(RaftMessage message, CompletableFuture<RaftMessage> future)
      implements RaftMessageQueue.QueueEntry {}

  interface Inbox extends RaftMessageQueue {
    void put(Queued entry);

    Optional<Queued> take(long timeoutMs);

    @Override
    default CompletionStage<RaftMessage> add(RaftMessage message) {
      var entry = new Queued(message, new CompletableFuture<>());
      put(entry);
      return entry.future();
    }

    @Override
    default Optional<QueueEntry> poll(long timeoutMs) {
      return take(timeoutMs).map(QueueEntry.class::cast);
    }
  }

  private Messaging() {}

  static CompletionStage<RaftResponse.Outbound> handle(
      KafkaRaftClient<?> client, RaftRequest.Inbound request) {
    return client.handle(request);
  }
}
