package kraft;

import java.util.Optional;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import whitewater.Message;

/** Tells the checks what each of KRaft's messages means in the terms of Raft. */
final class Labels {
  private Labels() {}

  static Message ofRequest(ApiMessage request, byte[] data) {
    if (request instanceof FetchRequestData fetch) {
      var asked = fetch.topics().get(0).partitions().get(0);
      return new Message(Message.Kind.FETCH, asked.currentLeaderEpoch(), data)
          .last(asked.fetchOffset(), asked.lastFetchedEpoch());
    }
    if (request instanceof VoteRequestData vote) {
      var asked = vote.topics().get(0).partitions().get(0);
      var kind = asked.preVote() ? Message.Kind.PRE_VOTE : Message.Kind.REQUEST_VOTE;
      return new Message(kind, asked.replicaEpoch(), data)
          .last(asked.lastOffset(), asked.lastOffsetEpoch());
    }
    if (request instanceof BeginQuorumEpochRequestData begin) {
      int epoch = begin.topics().get(0).partitions().get(0).leaderEpoch();
      return new Message(Message.Kind.APPEND_ENTRIES, epoch, data).text(() -> name(request));
    }
    if (request instanceof EndQuorumEpochRequestData end) {
      int epoch = end.topics().get(0).partitions().get(0).leaderEpoch();
      return new Message(Message.Kind.TIMEOUT_NOW, epoch, data).text(() -> name(request));
    }
    if (request instanceof FetchSnapshotRequestData fetch) {
      // This request counts as a reply to a chunk, because it says how many bytes have arrived.
      var asked = fetch.topics().get(0).partitions().get(0);
      return new Message(Message.Kind.INSTALL_SNAPSHOT_REPLY, asked.currentLeaderEpoch(), data)
          .accepted(true)
          .chunk(asked.position(), asked.position(), 0)
          .text(() -> name(request) + " up to entry " + asked.snapshotId().endOffset());
    }
    return new Message(Message.Kind.PLAIN, 0, data).text(() -> name(request));
  }

  static Message ofResponse(ApiMessage request, ApiMessage response, byte[] data) {
    if (response instanceof FetchResponseData fetched && fetched.errorCode() == 0) {
      return ofFetched((FetchRequestData) request, fetched, data);
    }
    if (response instanceof VoteResponseData vote && vote.errorCode() == 0) {
      var asked = ((VoteRequestData) request).topics().get(0).partitions().get(0);
      var answer = vote.topics().get(0).partitions().get(0);
      var kind = asked.preVote() ? Message.Kind.PRE_VOTE_REPLY : Message.Kind.REQUEST_VOTE_REPLY;
      return new Message(kind, answer.leaderEpoch(), data).accepted(answer.voteGranted());
    }
    if (response instanceof FetchSnapshotResponseData chunk && chunk.errorCode() == 0) {
      return ofChunk(chunk, data);
    }
    return new Message(Message.Kind.PLAIN, 0, data).text(() -> outcome(response));
  }

  private static Message ofFetched(
      FetchRequestData request, FetchResponseData response, byte[] data) {
    var answer = response.responses().get(0).partitions().get(0);
    int epoch = answer.currentLeader().leaderEpoch();
    if (answer.errorCode() != 0) {
      return new Message(Message.Kind.PLAIN, epoch, data)
          .text(() -> outcome(response) + ", leader " + answer.currentLeader().leaderId());
    }
    var message = new Message(Message.Kind.APPEND_ENTRIES, epoch, data);
    message.commitIndex(Math.max(0, answer.highWatermark()));
    var diverging = answer.divergingEpoch();
    if (diverging.epoch() >= 0) {
      message.text(() -> "the logs diverge: keep at most " + diverging.endOffset() + " entries");
      return message.accepted(false).previous(diverging.endOffset(), diverging.epoch());
    }
    var snapshot = answer.snapshotId();
    if (snapshot.epoch() >= 0) {
      message.text(() -> "fetch the snapshot up to entry " + snapshot.endOffset());
      return message.accepted(false).previous(snapshot.endOffset(), snapshot.epoch());
    }
    for (RecordBatch batch : ((Records) answer.records()).batches()) {
      message.last(batch.nextOffset(), batch.partitionLeaderEpoch());
    }
    var asked = request.topics().get(0).partitions().get(0);
    return message.previous(asked.fetchOffset(), asked.lastFetchedEpoch());
  }

  private static Message ofChunk(FetchSnapshotResponseData response, byte[] data) {
    var answer = response.topics().get(0).partitions().get(0);
    int epoch = answer.currentLeader().leaderEpoch();
    if (answer.errorCode() != 0) {
      return new Message(Message.Kind.PLAIN, epoch, data)
          .text(() -> outcome(response) + ", leader " + answer.currentLeader().leaderId());
    }
    long end = answer.position() + answer.unalignedRecords().sizeInBytes();
    return new Message(Message.Kind.INSTALL_SNAPSHOT, epoch, data)
        .last(answer.snapshotId().endOffset(), answer.snapshotId().epoch())
        .chunk(answer.position(), end, answer.size());
  }

  private static String name(ApiMessage message) {
    return ApiKeys.forId(message.apiKey()).name;
  }

  /** Returns a text such as "Fetch refused: NOT_LEADER_OR_FOLLOWER". */
  private static String outcome(ApiMessage response) {
    short version = response.highestSupportedVersion();
    var encoded = MessageUtil.toByteBufferAccessor(response, version);
    var parsed = AbstractResponse.parseResponse(ApiKeys.forId(response.apiKey()), encoded, version);
    Optional<Errors> error =
        parsed.errorCounts().keySet().stream().filter(code -> code != Errors.NONE).findFirst();
    return name(response) + error.map(code -> " refused: " + code).orElse(" answered");
  }
}
