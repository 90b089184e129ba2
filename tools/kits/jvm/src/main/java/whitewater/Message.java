package whitewater;

import java.util.function.Supplier;
import whitewater.internal.Frame;
import whitewater.internal.Logging;

/**
 * A message to another server. Only its data arrives. The rest tells the checks what it promises,
 * and the trace what to show.
 *
 * <pre>{@code
 * new Message(Kind.APPEND_ENTRIES_REPLY, reply.term(), Serial.encode(reply))
 *     .accepted(reply.success())
 *     .index(reply.matchIndex())
 * }</pre>
 */
public final class Message {
  /** The meaning of a message in Raft's terms. */
  public enum Kind {
    /** An unknown kind, so the checks must assume that it is a vote or an acknowledgement. */
    OTHER,
    /** A request for a vote. Set {@link Message#last}. */
    REQUEST_VOTE,
    /** The reply to a request for a vote. Set {@link Message#accepted}. */
    REQUEST_VOTE_REPLY,
    /** A question whether the sender would get a vote. Its term need not be on disk. */
    PRE_VOTE,
    /** The reply to a pre-vote. */
    PRE_VOTE_REPLY,
    /** A leader's heartbeat, its entries, or its answer to a fetch. */
    APPEND_ENTRIES,
    /** The reply to entries. Set {@link Message#accepted} and {@link Message#index}. */
    APPEND_ENTRIES_REPLY,
    /** A snapshot, or a chunk of one. */
    INSTALL_SNAPSHOT,
    /** The reply to a snapshot or a chunk. */
    INSTALL_SNAPSHOT_REPLY,
    /** An order to begin an election at once. */
    TIMEOUT_NOW,
    /** A message that promises nothing, such as a forwarded request. */
    PLAIN,
    /** A follower's request for the entries after {@link Message#last}, which it acknowledges. */
    FETCH
  }

  // The values of `accepted` on the wire. 0 means that the adapter hasn't said.
  private static final int ACCEPTED = 1;
  private static final int REJECTED = 2;

  private final Kind kind;
  private final long term;
  private final byte[] data;
  private int accepted;
  private long index;
  private long lastTerm;
  private long previousIndex;
  private long previousTerm;
  private long commitIndex;
  private long chunkOffset;
  private long chunkEnd;
  private long snapshotSize;
  private long afterSave;
  private boolean isRetransmission;
  private Supplier<String> text = () -> "";

  /** Creates a message with the term that it carries, and its data in any encoding. */
  public Message(Kind kind, long term, byte[] data) {
    this.kind = kind;
    this.term = Guard.nonNegative(term, "a term");
    this.data = Guard.nonNull(data, "the data of a message");
  }

  /** Says whether a reply grants the vote, or accepts the entries. */
  public Message accepted(boolean isAccepted) {
    accepted = isAccepted ? ACCEPTED : REJECTED;
    return this;
  }

  /** Sets the last entry that the message carries or acknowledges. */
  public Message index(long index) {
    this.index = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets the last entry that the message carries, or that of the candidate's or fetcher's log. */
  public Message last(long index, long term) {
    lastTerm = Guard.nonNegative(term, "a term");
    return index(index);
  }

  /** Sets the entry before the new ones, or the conflict that a rejection names. */
  public Message previous(long index, long term) {
    previousIndex = Guard.nonNegative(index, "an index");
    previousTerm = Guard.nonNegative(term, "a term");
    return this;
  }

  /** Sets the commit index that the message carries. */
  public Message commitIndex(long index) {
    commitIndex = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets the bytes of a snapshot that the message carries or acknowledges. */
  public Message chunk(long offset, long end, long snapshotSize) {
    chunkOffset = offset;
    chunkEnd = end;
    this.snapshotSize = snapshotSize;
    return this;
  }

  /** Holds the message back until the save with this ID from {@link Save#begin} is durable. */
  public Message afterSave(long id) {
    afterSave = id;
    return this;
  }

  /**
   * Marks the message as a repeat of one that the server has passed to {@link Host#send} since it
   * last started.
   */
  public Message retransmission() {
    isRetransmission = true;
    return this;
  }

  /** Sets the message's text for traces. The supplier is called only if the run is recorded. */
  public Message text(Supplier<String> text) {
    this.text = text;
    return this;
  }

  Frame frame(int to, long call, boolean isRecorded) {
    Frame frame = new Frame('M').put(Guard.nonNegative(to, "a server")).put(kind.ordinal());
    frame.put(accepted).put(Long.BYTES + data.length).put(call).putRest(data);
    frame.put(term).put(index).put(afterSave).put(isRecorded ? Logging.isolated(text) : "");
    frame.put(lastTerm).put(previousIndex).put(previousTerm).put(commitIndex);
    return frame.put(chunkOffset).put(chunkEnd).put(snapshotSize).put(isRetransmission);
  }
}
