package microraft;

import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.transport.Transport;
import java.util.List;
import microraft.MessageReader.Type;
import whitewater.Host;
import whitewater.Message;

/** The transport, which encodes each message and tells Whitewater what it promises. */
record Sender(Host host) implements Transport {
  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    if (target == null) {
      host.fail("it sent a message to null");
      return;
    }
    host.send(Endpoint.idOf(target), encode(message).text(() -> describe(message)));
  }

  @Override
  public boolean isReachable(RaftEndpoint server) {
    // The library's interface allows a guess.
    return host.start().option("reachability").equals("always") || host.random().nextBoolean();
  }

  /** Returns a message's text, without the fields that a trace shows anyway. */
  private static String describe(RaftMessage message) {
    return message.toString().replaceAll("groupId=.*?term=[0-9]+, |, logEntries=.*]", "");
  }

  private static Message encode(RaftMessage message) {
    return switch (message) {
      case AppendEntriesRequest request -> append(request);
      case AppendEntriesSuccessResponse reply -> success(reply);
      case AppendEntriesFailureResponse reply -> failure(reply);
      case InstallSnapshotRequest request -> snapshot(request);
      case InstallSnapshotResponse reply -> chunkRequest(reply);
      case PreVoteRequest request -> preVote(request);
      case PreVoteResponse reply -> preVoteReply(reply);
      case VoteRequest request -> vote(request);
      case VoteResponse reply -> voteReply(reply);
      default -> trigger((TriggerLeaderElectionRequest) message);
    };
  }

  private static Encoder header(Type type, RaftMessage message) {
    return new Encoder().number(type.ordinal()).number(message.getTerm());
  }

  private static Message append(AppendEntriesRequest request) {
    Encoder out =
        header(Type.APPEND, request)
            .number(request.getPreviousLogIndex())
            .number(request.getPreviousLogTerm())
            .number(request.getCommitIndex())
            .entries(request.getLogEntries())
            .number(request.getQuerySequenceNumber())
            .number(request.getFlowControlSequenceNumber());
    List<LogEntry> entries = request.getLogEntries();
    LogEntry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
    return new Message(Message.Kind.APPEND_ENTRIES, request.getTerm(), out.finish())
        .previous(request.getPreviousLogIndex(), request.getPreviousLogTerm())
        .commitIndex(request.getCommitIndex())
        .last(last == null ? 0 : last.getIndex(), last == null ? 0 : last.getTerm());
  }

  private static Message success(AppendEntriesSuccessResponse reply) {
    Encoder out =
        header(Type.SUCCESS, reply)
            .number(reply.getLastLogIndex())
            .number(reply.getQuerySequenceNumber())
            .number(reply.getFlowControlSequenceNumber());
    return new Message(Message.Kind.APPEND_ENTRIES_REPLY, reply.getTerm(), out.finish())
        .accepted(true)
        .index(reply.getLastLogIndex());
  }

  private static Message failure(AppendEntriesFailureResponse reply) {
    Encoder out =
        header(Type.FAILURE, reply)
            .number(reply.getExpectedNextIndex())
            .number(reply.getQuerySequenceNumber())
            .number(reply.getFlowControlSequenceNumber());
    return new Message(Message.Kind.APPEND_ENTRIES_REPLY, reply.getTerm(), out.finish())
        .accepted(false);
  }

  private static Message snapshot(InstallSnapshotRequest request) {
    Encoder out =
        header(Type.SNAPSHOT, request)
            .flag(request.isSenderLeader())
            .number(request.getSnapshotIndex())
            .number(request.getSnapshotTerm())
            .number(request.getTotalSnapshotChunkCount())
            .chunkOrNull(request.getSnapshotChunk())
            .servers(request.getSnapshottedMembers())
            .view(request.getGroupMembersView())
            .number(request.getQuerySequenceNumber())
            .number(request.getFlowControlSequenceNumber());
    return new Message(Message.Kind.INSTALL_SNAPSHOT, request.getTerm(), out.finish())
        .last(request.getSnapshotIndex(), request.getSnapshotTerm());
  }

  /** Encodes the request for a chunk, which acknowledges no entry. */
  private static Message chunkRequest(InstallSnapshotResponse reply) {
    Encoder out =
        header(Type.CHUNK_REQUEST, reply)
            .number(reply.getSnapshotIndex())
            .number(reply.getRequestedSnapshotChunkIndex())
            .number(reply.getQuerySequenceNumber())
            .number(reply.getFlowControlSequenceNumber());
    return new Message(Message.Kind.INSTALL_SNAPSHOT_REPLY, reply.getTerm(), out.finish())
        .accepted(true);
  }

  private static Message preVote(PreVoteRequest request) {
    Encoder out =
        header(Type.PRE_VOTE, request)
            .number(request.getLastLogIndex())
            .number(request.getLastLogTerm());
    return new Message(Message.Kind.PRE_VOTE, request.getTerm(), out.finish())
        .last(request.getLastLogIndex(), request.getLastLogTerm());
  }

  private static Message preVoteReply(PreVoteResponse reply) {
    Encoder out = header(Type.PRE_VOTE_REPLY, reply).flag(reply.isGranted());
    return new Message(Message.Kind.PRE_VOTE_REPLY, reply.getTerm(), out.finish())
        .accepted(reply.isGranted());
  }

  private static Message vote(VoteRequest request) {
    Encoder out =
        header(Type.VOTE, request)
            .number(request.getLastLogIndex())
            .number(request.getLastLogTerm())
            .flag(request.isSticky());
    return new Message(Message.Kind.REQUEST_VOTE, request.getTerm(), out.finish())
        .last(request.getLastLogIndex(), request.getLastLogTerm());
  }

  private static Message voteReply(VoteResponse reply) {
    Encoder out = header(Type.VOTE_REPLY, reply).flag(reply.isGranted());
    return new Message(Message.Kind.REQUEST_VOTE_REPLY, reply.getTerm(), out.finish())
        .accepted(reply.isGranted());
  }

  private static Message trigger(TriggerLeaderElectionRequest request) {
    Encoder out =
        header(Type.TRIGGER, request)
            .number(request.getLastLogIndex())
            .number(request.getLastLogTerm());
    return new Message(Message.Kind.TIMEOUT_NOW, request.getTerm(), out.finish());
  }
}
