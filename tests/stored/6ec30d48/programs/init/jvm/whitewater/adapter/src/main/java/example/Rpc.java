package example;

import java.io.Serializable;
import java.util.List;

/** The messages of the small Raft. */
sealed interface Rpc extends Serializable {
  long term();

  /** An entry of the log. A new leader's first one has an empty command. */
  record Item(long term, byte[] command) implements Serializable {}

  record Vote(long term, int lastIndex, long lastTerm) implements Rpc {}

  record VoteReply(long term, boolean granted) implements Rpc {}

  record Append(long term, int prevIndex, long prevTerm, List<Item> items, int commit)
      implements Rpc {}

  /** A reply. If it is a rejection, the leader should next send the entries after the index. */
  record AppendReply(long term, boolean success, int index) implements Rpc {}
}
