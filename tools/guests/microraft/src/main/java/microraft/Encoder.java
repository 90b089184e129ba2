package microraft;

import io.microraft.RaftEndpoint;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import whitewater.Entry;

/** Writes the parts of messages and records, much faster than Java's serialization. */
final class Encoder {
  private ByteBuffer out = ByteBuffer.allocate(128);

  /** Converts an entry of the library to one of Whitewater. */
  static Entry stored(LogEntry entry) {
    return switch (entry.getOperation()) {
      case byte[] command -> Entry.command(entry.getTerm(), command);
      case UpdateRaftGroupMembersOp change ->
          Entry.configuration(entry.getTerm(), new Encoder().change(change).finish());
      case null, default -> Entry.noop(entry.getTerm());
    };
  }

  Encoder number(long value) {
    withRoomFor(Long.BYTES).putLong(value);
    return this;
  }

  Encoder flag(boolean value) {
    return number(value ? 1 : 0);
  }

  Encoder servers(Collection<RaftEndpoint> servers) {
    number(servers.size());
    servers.forEach(server -> number(Endpoint.idOf(server)));
    return this;
  }

  Encoder view(RaftGroupMembersView view) {
    return number(view.getLogIndex()).servers(view.getMembers()).servers(view.getVotingMembers());
  }

  Encoder change(UpdateRaftGroupMembersOp change) {
    servers(change.getMembers()).servers(change.getVotingMembers());
    return number(Endpoint.idOf(change.getEndpoint())).number(change.getMode().ordinal());
  }

  Encoder entries(List<LogEntry> entries) {
    number(entries.size());
    for (LogEntry entry : entries) {
      Entry stored = stored(entry);
      number(entry.getIndex()).number(stored.term());
      number(stored.kind().ordinal()).bytes(stored.data());
    }
    return this;
  }

  Encoder chunkOrNull(SnapshotChunk chunk) {
    if (chunk == null) {
      return flag(false);
    }
    flag(true).number(chunk.getIndex()).number(chunk.getTerm());
    number(chunk.getSnapshotChunkIndex()).number(chunk.getSnapshotChunkCount());
    return view(chunk.getGroupMembersView()).bytes((byte[]) chunk.getOperation());
  }

  byte[] finish() {
    return Arrays.copyOf(out.array(), out.position());
  }

  private Encoder bytes(byte[] data) {
    number(data.length).withRoomFor(data.length).put(data);
    return this;
  }

  private ByteBuffer withRoomFor(int size) {
    if (out.remaining() < size) {
      out = ByteBuffer.allocate(2 * (out.position() + size)).put(out.flip());
    }
    return out;
  }
}
