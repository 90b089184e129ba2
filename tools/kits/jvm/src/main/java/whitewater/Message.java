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
  /** What a message is for. */
  public enum Kind {
    /** Its kind is unknown, so the checks must assume that it is a vote or an acknowledgement. */
    OTHER,
    /** It asks for a vote. Set {@link Message#last}. */
    REQUEST_VOTE,
    /** It answers that. Set {@link Message#accepted}. */
    REQUEST_VOTE_REPLY,
    /** It asks whether the sender would get a vote. Its term need not be on disk. */
    PRE_VOTE,
    /** It answers that. */
    PRE_VOTE_REPLY,
    /** It is a leader's heartbeat, carries entries, or answers a fetch. */
    APPEND_ENTRIES,
    /** It answers that. Set {@link Message#accepted} and {@link Message#index}. */
    APPEND_ENTRIES_REPLY,
    /** It carries a snapshot, or a chunk of one. */
    INSTALL_SNAPSHOT,
    /** It answers that. */
    INSTALL_SNAPSHOT_REPLY,
    /** It tells the receiver to begin an election. */
    TIMEOUT_NOW,
    /** It promises nothing, such as a forwarded request. */
    PLAIN,
    /** It asks for the entries after the sender's {@link Message#last}, and acknowledges that. */
    FETCH
  }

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
  private int isRetransmission;
  private Supplier<String> text = () -> "";

  /** Creates a message with the term that it carries, and its data in any encoding. */
  public Message(Kind kind, long term, byte[] data) {
    this.kind = kind;
    this.term = Guard.nonNegative(term, "a term");
    this.data = Guard.nonNull(data, "the data of a message");
  }

  /** Says whether a reply grants the vote, or accepts the entries. */
  public Message accepted(boolean isAccepted) {
    accepted = isAccepted ? 1 : 2;
    return this;
  }

  /** Sets the last entry that it carries or acknowledges. */
  public Message index(long index) {
    this.index = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets the last entry that it carries, or that of the candidate's or fetcher's log. */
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

  /** Sets the commit index that it carries. */
  public Message commitIndex(long index) {
    commitIndex = Guard.nonNegative(index, "an index");
    return this;
  }

  /** Sets the bytes of a snapshot that it carries or acknowledges. */
  public Message chunk(long offset, long end, long snapshotSize) {
    chunkOffset = offset;
    chunkEnd = end;
    this.snapshotSize = snapshotSize;
    return this;
  }

  /** Holds it back until the save with this ID from {@link Save#begin} is durable. */
  public Message afterSave(long id) {
    afterSave = id;
    return this;
  }

  /** Says that the transport repeats a message that this start has passed to {@link Host#send}. */
  public Message retransmission() {
    isRetransmission = 1;
    return this;
  }

  /** Describes it in the library's words. The supplier runs only if somebody reads them. */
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
