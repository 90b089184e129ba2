package microraft;

import static microraft.Decoder.MODELS;

import io.microraft.model.message.RaftMessage;

/** Turns the bytes from a {@link Sender} into one of the library's messages. */
final class MessageReader {
  /** The first number of a message. Its term follows. */
  enum Type {
    APPEND,
    SUCCESS,
    FAILURE,
    SNAPSHOT,
    CHUNK_REQUEST,
    PRE_VOTE,
    PRE_VOTE_REPLY,
    VOTE,
    VOTE_REPLY,
    TRIGGER
  }

  private final Decoder in;
  private final Endpoint sender;
  private final Type type;
  private final int term;

  private MessageReader(int from, byte[] data) {
    in = new Decoder(data);
    sender = new Endpoint(from);
    type = Type.values()[in.integer()];
    term = in.integer();
  }

  static RaftMessage read(int from, byte[] data) {
    return new MessageReader(from, data).message();
  }

  private RaftMessage message() {
    return switch (type) {
      case APPEND -> append();
      case SUCCESS -> success();
      case FAILURE -> failure();
      case SNAPSHOT -> snapshot();
      case CHUNK_REQUEST -> chunkRequest();
      case PRE_VOTE -> preVote();
      case PRE_VOTE_REPLY -> preVoteReply();
      case VOTE -> vote();
      case VOTE_REPLY -> voteReply();
      case TRIGGER -> trigger();
    };
  }

  private RaftMessage append() {
    return MODELS
        .createAppendEntriesRequestBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setPreviousLogIndex(in.number())
        .setPreviousLogTerm(in.integer())
        .setCommitIndex(in.number())
        .setLogEntries(in.entries())
        .setQuerySequenceNumber(in.number())
        .setFlowControlSequenceNumber(in.number())
        .build();
  }

  private RaftMessage success() {
    return MODELS
        .createAppendEntriesSuccessResponseBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setLastLogIndex(in.number())
        .setQuerySequenceNumber(in.number())
        .setFlowControlSequenceNumber(in.number())
        .build();
  }

  private RaftMessage failure() {
    return MODELS
        .createAppendEntriesFailureResponseBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setExpectedNextIndex(in.number())
        .setQuerySequenceNumber(in.number())
        .setFlowControlSequenceNumber(in.number())
        .build();
  }

  private RaftMessage snapshot() {
    return MODELS
        .createInstallSnapshotRequestBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setSenderLeader(in.flag())
        .setSnapshotIndex(in.number())
        .setSnapshotTerm(in.integer())
        .setTotalSnapshotChunkCount(in.integer())
        .setSnapshotChunk(in.chunkOrNull())
        .setSnapshottedMembers(in.servers())
        .setGroupMembersView(in.view())
        .setQuerySequenceNumber(in.number())
        .setFlowControlSequenceNumber(in.number())
        .build();
  }

  private RaftMessage chunkRequest() {
    return MODELS
        .createInstallSnapshotResponseBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setSnapshotIndex(in.number())
        .setRequestedSnapshotChunkIndex(in.integer())
        .setQuerySequenceNumber(in.number())
        .setFlowControlSequenceNumber(in.number())
        .build();
  }

  private RaftMessage preVote() {
    return MODELS
        .createPreVoteRequestBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setLastLogIndex(in.number())
        .setLastLogTerm(in.integer())
        .build();
  }

  private RaftMessage preVoteReply() {
    return MODELS
        .createPreVoteResponseBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setGranted(in.flag())
        .build();
  }

  private RaftMessage vote() {
    return MODELS
        .createVoteRequestBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setLastLogIndex(in.number())
        .setLastLogTerm(in.integer())
        .setSticky(in.flag())
        .build();
  }

  private RaftMessage voteReply() {
    return MODELS
        .createVoteResponseBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setGranted(in.flag())
        .build();
  }

  private RaftMessage trigger() {
    return MODELS
        .createTriggerLeaderElectionRequestBuilder()
        .setGroupId(Decoder.GROUP)
        .setSender(sender)
        .setTerm(term)
        .setLastLogIndex(in.number())
        .setLastLogTerm(in.integer())
        .build();
  }
}
