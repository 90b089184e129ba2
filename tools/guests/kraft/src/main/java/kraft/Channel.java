package kraft;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.KRaftVersion;
import whitewater.Host;
import whitewater.Message;

/** Carries requests and responses in Kafka's encoding, each after its API key. */
final class Channel implements Messaging.Network {
  private static final Duration TIMEOUT =
      Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_REQUEST_TIMEOUT_MS);

  private final Host host;
  private int lastCorrelationId;
  private Future<?> latestResponse = CompletableFuture.completedFuture(null);

  Channel(Host host) {
    this.host = host;
  }

  @Override
  public int newCorrelationId() {
    return ++lastCorrelationId;
  }

  @Override
  public ListenerName listenerName() {
    return Addresses.LISTENER;
  }

  @Override
  public void call(RaftRequest.Outbound request, CompletableFuture<RaftResponse.Inbound> response) {
    latestResponse = response;
    int to = Addresses.serverAt(request.destination());
    if (to == host.start().id()) { // a lone server asks itself for the leader, and times out
      host.after(TIMEOUT, () -> response.complete(responseTo(request, Optional.empty())));
      return;
    }
    ApiMessage body = request.data();
    Message message = Labels.ofRequest(body, encode(body));
    host.call(to, message, TIMEOUT, reply -> response.complete(responseTo(request, reply)));
  }

  boolean awaitsLatestResponse() {
    return !latestResponse.isDone();
  }

  /** Decodes another server's request, and passes it to Kafka's client. */
  void serve(byte[] data, KafkaRaftClient<?> client, Consumer<Message> reply) {
    ApiMessage request = decode(data, ApiMessageType::newRequest);
    Consumer<ApiMessage> respond = response -> reply.accept(answer(request, response));
    if (request instanceof ApiVersionsRequestData) {
      respond.accept(supportedVersions());
    } else {
      submit(host, client, request, respond);
    }
  }

  /** Queues a request for the client, as the controller's socket server does. */
  static void submit(
      Host host, KafkaRaftClient<?> client, ApiMessage request, Consumer<ApiMessage> respond) {
    short version = request.highestSupportedVersion();
    var inbound =
        new RaftRequest.Inbound(Addresses.LISTENER, 0, version, request, host.clock().millis());
    Messaging.handle(client, inbound)
        .thenAccept(response -> respond.accept(response.data()))
        .exceptionally(thrown -> {
          host.fail(thrown);
          return null;
        });
  }

  /** Returns true if the exception arose while {@link #answer} encoded a response. */
  static boolean isFromEncoding(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .anyMatch(frame ->
            frame.getClassName().equals(Channel.class.getName())
                && frame.getMethodName().equals("answer"));
  }

  /**
   * Encodes a response. If that fails, as it does for a refused FetchSnapshot, a controller logs
   * the exception, and answers with an error instead.
   */
  private Message answer(ApiMessage request, ApiMessage response) {
    try {
      return Labels.ofResponse(request, response, encode(response));
    } catch (RuntimeException thrown) {
      if (host.start().option("encoding-errors").equals("reported")) {
        host.fail(thrown);
      }
      ApiMessage error =
          RaftUtil.errorResponse(ApiKeys.forId(request.apiKey()), Errors.UNKNOWN_SERVER_ERROR);
      return Labels.ofResponse(request, error, encode(error))
          .text(() -> "UNKNOWN_SERVER_ERROR after " + thrown);
    }
  }

  /**
   * Decodes the reply to a request. A timeout becomes BROKER_NOT_AVAILABLE, because Kafka would
   * close the connection.
   */
  private static RaftResponse.Inbound responseTo(
      RaftRequest.Outbound request, Optional<byte[]> reply) {
    ApiKeys api = ApiKeys.forId(request.data().apiKey());
    ApiMessage response =
        reply
            .map(data -> decode(data, ApiMessageType::newResponse))
            .orElseGet(() -> RaftUtil.errorResponse(api, Errors.BROKER_NOT_AVAILABLE));
    return new RaftResponse.Inbound(request.correlationId(), response, request.destination());
  }

  /** Returns the supported KRaft versions, which a leader asks for before it adds this server. */
  private static ApiMessage supportedVersions() {
    var feature =
        new ApiVersionsResponseData.SupportedFeatureKey()
            .setName(KRaftVersion.FEATURE_NAME)
            .setMinVersion(Addresses.VERSIONS.min())
            .setMaxVersion(Addresses.VERSIONS.max());
    var response = new ApiVersionsResponseData();
    response.supportedFeatures().add(feature);
    return response;
  }

  private static byte[] encode(ApiMessage body) {
    short version = body.highestSupportedVersion();
    var cache = new ObjectSerializationCache();
    ByteBuffer data = ByteBuffer.allocate(Short.BYTES + body.size(cache, version));
    body.write(new ByteBufferAccessor(data.putShort(body.apiKey())), cache, version);
    return data.array();
  }

  private static ApiMessage decode(byte[] data, Function<ApiMessageType, ApiMessage> create) {
    var input = new ByteBufferAccessor(ByteBuffer.wrap(data));
    ApiMessage body = create.apply(ApiMessageType.fromApiKey(input.readShort()));
    body.read(input, body.highestSupportedVersion());
    return body;
  }
}
